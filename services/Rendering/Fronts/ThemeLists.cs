using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Terms;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Fronts;

/// <summary>Adds the lists that the theme declares to a page.</summary>
internal sealed class ThemeLists(StoryReader reader)
{
    /// <summary><paramref name="list"/> is the section, topic or author whose page it is.</summary>
    public async Task<WebPage> AddAsync(
        PageContext context,
        WebPage page,
        ListPage? list,
        CancellationToken cancellation
    )
    {
        var template = PageLayout.FindTemplate(page.Model);
        var declared = context.Theme.Version.Manifest.Lists.Where(one => one.Value.On.Contains(template)).ToList();
        if (declared is [])
            return page;

        var article = (page.Subject as PageSubject.ArticlePage)?.Article;
        string[] own = article is null ? [] : [article.Path!];
        HashSet<string> shown = [.. own, .. PageBlocks.ListShown(page)];
        var found = await reader.ReadAsync(
            context,
            declared.Select(one => ToBlock(one.Value, context, article, list)),
            index => declared[index].Value.SkipShown ? shown : [.. own],
            article,
            cancellation
        );

        // The tags of cards do not follow the posts of a live blog.
        var plain = context with { LiveUpdates = new Dictionary<string, LiveBlogUpdate>() };
        var isFirstPage = page.Path == (list?.Path ?? page.Path);
        return page with
        {
            Lists = declared
                .Zip(found)
                .Where(pair => pair.Second.Articles.Count > 0)
                .ToDictionary(pair => pair.First.Key, pair => BlockView.Create(pair.Second, "row", plain)),
            Tags =
            [
                .. page.Tags,
                .. found.SelectMany(stories => stories.Articles).Select(PageTags.ForCard),
                .. found
                    .Where(stories => isFirstPage && FollowsNewStories(stories, article))
                    .Select(stories => ListNames.PageTagOf(stories.List ?? context.Edition.ListName)!),
            ],
        };
    }

    // If every article's page had the tag of a list, one new story would evict the whole archive. The older ones get
    // that story when the gateway refreshes them.
    private static bool FollowsNewStories(BlockStories stories, Article? article)
    {
        if (article is null)
            return stories.List is not null;
        if (stories.Block.Source is BlockSource.Previous or BlockSource.Next)
            return stories.Articles.Count < stories.Block.Count;
        return stories.List is not null && stories.Candidates.Any(candidate => candidate.Id == article.Id);
    }

    private static FrontBlock ToBlock(ThemeList declared, PageContext context, Article? article, ListPage? list)
    {
        var name = declared.Name ?? FindName(declared.Source, article) ?? FindName(declared.Source, list);
        if (declared.Setting is { } key)
            name = context.FindThemeSetting(key);
        var usualCount = declared.Source is BlockSource.Previous or BlockSource.Next ? 1 : FrontBlock.DefaultCount;
        return new()
        {
            Source = declared.Source,
            Name = name,
            Count = declared.Count ?? usualCount,
        };
    }

    private static string? FindName(BlockSource source, Article? article) =>
        source switch
        {
            _ when article is null => null,
            BlockSource.Section => SectionLimit.ToPath(article.Section),
            BlockSource.Topic => article.Topics.FirstOrDefault(),
            BlockSource.Author => article.Bylines.FirstOrDefault()?.Name,
            BlockSource.Kind => StoryKinds.List(article).FirstOrDefault(),
            _ => null,
        };

    private static string? FindName(BlockSource source, ListPage? list) =>
        source switch
        {
            _ when list is null => null,
            BlockSource.Section when list.Section is { } section => SectionLimit.ToPath(section.Names),
            BlockSource.Topic when list.Tag.StartsWith(ListNames.TopicPrefix, StringComparison.Ordinal) => list.Name,
            BlockSource.Author when list.Tag.StartsWith(ListNames.AuthorPrefix, StringComparison.Ordinal) => list.Name,
            _ => null,
        };
}
