using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Finds the list of a topic or an author by its URL. The URL ends with the name's key. Its slug leads there too,
/// unless that is another name's key: <c>/authors/muller</c> is Müller's until somebody is called Muller.
/// </summary>
internal static class NamedLists
{
    // The newest articles with the same slug, among which similar names are looked for.
    private const int ArticlesForSimilar = 50;

    /// <summary>The list and the data of its page; null if no published article has such a name.</summary>
    /// <param name="model">The read model.</param>
    /// <param name="kind"><see cref="ListNames.TopicPrefix"/> or <see cref="ListNames.AuthorPrefix"/>.</param>
    /// <param name="edition">Segment of the edition.</param>
    /// <param name="segment">The decoded end of the URL.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public static async Task<(string List, ListPage Page)?> FindAsync(
        IReadModel model,
        string kind,
        string edition,
        string segment,
        CancellationToken cancellation
    )
    {
        if (ListNames.ForName(kind, edition, segment) is not { } list)
            return null;
        var newest = await ListAsync(list, 0, 1);
        if (newest.Count == 0)
        {
            // The name that had the slug first keeps it.
            var bySlug = ListNames.ForSlug(kind, edition, segment);
            var count = await model.CountArticlesAsync(bySlug, cancellation);
            if (count == 0 || await ListAsync(bySlug, count - 1, 1) is not [var oldest])
                return null;
            list = FindNames(bySlug, [oldest]).Select(found => found.List).FirstOrDefault(list);
            newest = await ListAsync(list, 0, 1);
        }
        // The newest article has the name as it is written.
        if (FindNames(list, newest).Select(found => found.Name).FirstOrDefault() is not { } name)
            return null;
        var (similar, tags) = (new List<(string Name, string List)>(), new List<string>());
        foreach (var slug in ListNames.GetSlugs(name))
        {
            var (plain, bySlug) = (ListNames.ForName(kind, edition, slug), ListNames.ForSlug(kind, edition, slug));
            if (plain is not null && plain != list)
                similar.AddRange(FindNames(plain, await ListAsync(plain, 0, 1)));
            similar.AddRange(FindNames(bySlug, await ListAsync(bySlug, 0, ArticlesForSimilar)));
            tags.Add(ListNames.PageTagOf(bySlug)!);
        }
        return (
            list,
            new ListPage(name, newest[0].Language, ListNames.PathOf(list), ListNames.PageTagOf(list)!)
            {
                Similar =
                [
                    .. similar
                        .Where(other => other.List != list)
                        .DistinctBy(other => other.List)
                        .Select(other => (other.Name, ListNames.PathOf(other.List))),
                ],
                OtherTags = tags,
            }
        );

        Task<IReadOnlyList<Article>> ListAsync(string named, int skip, int take) =>
            model.ListArticlesAsync(named, skip, take, bodies: false, cancellation);

        // The names for which the articles are in a list, each with its own list.
        IEnumerable<(string Name, string List)> FindNames(string named, IEnumerable<Article> articles) =>
            articles
                .SelectMany(article => ListNames.GetNames(kind, article))
                .Distinct()
                .Select(found => (Name: found, Lists: ListNames.GetLists(kind, edition, found)))
                .Where(found => found.Lists.Contains(named))
                .Select(found => (found.Name, found.Lists[0]));
    }
}
