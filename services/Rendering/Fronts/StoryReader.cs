using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Fronts;

/// <summary>Reads the stories of a page's blocks or lists, with one query for all their lists.</summary>
internal sealed class StoryReader(IReadModel model, MostReadArticles mostRead)
{
    /// <param name="context">The page's edition and settings.</param>
    /// <param name="blocks">The blocks, from the top.</param>
    /// <param name="getShown">The paths that the block with an index must skip. Its own are added to them.</param>
    /// <param name="subject">The article of the page; null on other pages.</param>
    /// <param name="cancellation">Cancels the queries.</param>
    public async Task<List<BlockStories>> ReadAsync(
        PageContext context,
        IEnumerable<FrontBlock> blocks,
        Func<int, HashSet<string>> getShown,
        Article? subject,
        CancellationToken cancellation
    )
    {
        var current = blocks.Select(block => block.FollowMoves(context.Site.GetTaxonomy())).ToList();
        var queries = current
            .Select((block, index) => (List: FindList(block, context), Take: block.Count + getShown(index).Count))
            .ToList();
        var lists = await ReadListsAsync(context, queries, cancellation);
        var ids = current.Where(block => block.HasStories()).SelectMany(block => block.ArticleIds).Distinct().ToList();
        var picked = FrontBlock.ListPicked(current);
        var chosen = ids is [] ? [] : await model.FindAsync(ids, cancellation);

        var found = new List<BlockStories>();
        foreach (var (index, block) in current.Index())
        {
            if (block is { Table: { } number, ArticleIds: [var id] })
            {
                var article = await model.FindAsync(id, cancellation);
                found.Add(new(block, null, [], []) { Table = ShownTable.Find(article, block.TableId ?? number) });
                continue;
            }
            var query = queries[index];
            var shown = getShown(index);
            var candidates = lists.GetValueOrDefault(query) ?? await ReadUnlistedAsync(block);
            // Blocks seldom overlap so far, so the first query does not allow for it.
            if (query.List is { } list && candidates.Count == query.Take && candidates.Count(IsFree) < block.Count)
                candidates = await model.ListArticlesAsync(
                    list,
                    0,
                    block.Count + shown.Count + picked.Count + candidates.Count(Retractions.IsRetracted),
                    bodies: false,
                    cancellation
                );
            var articles = candidates.Where(IsFree).Take(block.Count).ToList();
            shown.UnionWith(articles.Select(article => article.Path!));
            found.Add(new(block, query.List, candidates, articles));

            bool IsFree(Article article) =>
                MayShow(block, article)
                && !shown.Contains(article.Path!)
                && (block.Source == BlockSource.Chosen || !picked.Contains(article.Id));
        }
        return found;

        async Task<IReadOnlyList<Article>> ReadUnlistedAsync(FrontBlock block) =>
            block.Source switch
            {
                BlockSource.Chosen => [.. block.ArticleIds.SelectMany(id => chosen.Where(article => article.Id == id))],
                BlockSource.MostRead when context.MostRead.Count > 0 => context.MostRead,
                BlockSource.MostRead => await mostRead.FindAsync(context.Edition, cancellation),
                BlockSource.Previous or BlockSource.Next when subject is not null => await model.ListAdjacentAsync(
                    context.Edition.ListName,
                    subject,
                    isNewer: block.Source == BlockSource.Next,
                    block.Count,
                    cancellation
                ),
                _ => [],
            };
    }

    // An editor's choice and the way to the neighbouring story are no promotion by the site.
    private static bool MayShow(FrontBlock block, Article article) =>
        block.Source is BlockSource.Chosen or BlockSource.Previous or BlockSource.Next
            ? article.Status == ArticleStatus.Published
            : article.MayBePromoted();

    private static string? FindList(FrontBlock block, PageContext context)
    {
        var edition = context.Edition.Segment;
        return block.Source switch
        {
            BlockSource.Latest => context.Edition.ListName,
            _ when string.IsNullOrEmpty(block.Name) => null,
            BlockSource.Section => ArticleAddress.CreateSectionPath(block.Name.Split('/'), edition, context.Site),
            BlockSource.Topic => ListNames.Topic(edition, block.Name),
            BlockSource.Author => ListNames.Author(edition, block.Name),
            BlockSource.Kind => ListNames.Kind(edition, block.Name),
            _ => null,
        };
    }

    private async Task<Dictionary<(string? List, int Take), IReadOnlyList<Article>>> ReadListsAsync(
        PageContext context,
        List<(string? List, int Take)> queries,
        CancellationToken cancellation
    )
    {
        var wanted = queries.Where(query => query.List is not null).Distinct().ToList();
        if (wanted is [])
            return [];
        var content = await model.GetHomeContentAsync(
            context.Edition.Root,
            PageContextBuilder.OutermostSections,
            _ => wanted.ConvertAll(query => (query.List!, query.Take)),
            cancellation
        );
        return wanted.Zip(content.Lists).ToDictionary();
    }
}
