using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Terms;

namespace Broadsheet.Rendering.Pages;

/// <summary>The lists and directories of topics and authors, with the editors' names and order.</summary>
internal static class TermLists
{
    // The newest articles whose topics and authors are listed, and the length of these lists.
    private const int ArticlesForDirectory = 500;
    private const int MostInDirectory = 100;

    /// <summary>
    /// The list at the decoded end of a URL, see <see cref="NamedLists"/>. A former name leads to the new one as soon
    /// as that has an article. Null for a hidden topic.
    /// </summary>
    public static async Task<(string List, ListPage Page)?> FindAsync(
        IReadModel model,
        Taxonomy taxonomy,
        string prefix,
        string edition,
        string segment,
        CancellationToken cancellation
    )
    {
        var kind = GetKind(prefix);
        if (
            (
                await FindMovedAsync(segment)
                ?? await NamedLists.FindAsync(model, prefix, edition, segment, cancellation)
                ?? await FindMovedAsync(FindFormerName(taxonomy, kind, segment))
            )
                is not var (list, page)
            || IsSecret(page.Name)
        )
            return null;
        return (
            list,
            page with
            {
                Description = taxonomy.Find(kind, NameKey.Create(page.Name))?.Description,
                Similar = [.. page.Similar.Where(other => !taxonomy.IsHidden(kind, other.Name))],
            }
        );

        bool IsSecret(string name) =>
            kind == TermKind.Topic && taxonomy.IsHidden(kind, taxonomy.Resolve(kind, [name])[0]);

        async Task<(string List, ListPage Page)?> FindMovedAsync(string? name) =>
            name is not null
            && NameKey.Create(taxonomy.Resolve(kind, [name])[0]) is var key
            && key != NameKey.Create(name)
            && await NamedLists.FindAsync(model, prefix, edition, key, cancellation) is var (target, moved)
                ? (target, moved with { IsMoved = true })
                : null;
    }

    /// <summary>
    /// The names and paths in a directory. Those that editors have ordered are first. The most used of the newest
    /// articles follow by name.
    /// </summary>
    public static async Task<List<(string Name, string Path)>> ListDirectoryAsync(
        IReadModel model,
        Taxonomy taxonomy,
        string prefix,
        Edition edition,
        CancellationToken cancellation
    )
    {
        var kind = GetKind(prefix);
        var ordered = new List<(string Name, string Path)>();
        var placed = taxonomy
            .List(kind)
            .Select(term => term.Value)
            .Where(term => term is { Position: > 0, IsHidden: false });
        foreach (var term in placed.OrderBy(term => term.Position).Take(MostInDirectory))
            if (
                ListNames.ForName(prefix, edition.Segment, term.Name) is { } list
                && await model.CountArticlesAsync(list, cancellation) > 0
            )
                ordered.Add((term.Name, ListNames.PathOf(list)));
        IReadOnlyList<Article> articles = await model.ListArticlesAsync(
            edition.ListName,
            0,
            ArticlesForDirectory,
            bodies: false,
            cancellation
        );
        var others = articles
            .SelectMany(article => ListNames.GetNames(prefix, article))
            .Select(name => (Name: name, List: ListNames.ForName(prefix, edition.Segment, name)))
            .Where(entry => entry.List is not null)
            .GroupBy(entry => entry.List!)
            .OrderByDescending(entry => entry.Count())
            .Select(entry => (entry.First().Name, Path: ListNames.PathOf(entry.Key)))
            .Where(entry => !taxonomy.IsHidden(kind, entry.Name))
            .ExceptBy(ordered.Select(entry => entry.Path), entry => entry.Path)
            .Take(MostInDirectory - ordered.Count)
            .OrderBy(entry => entry.Name, StringComparer.InvariantCultureIgnoreCase);
        return [.. ordered, .. others];
    }

    private static TermKind GetKind(string prefix) =>
        prefix == ListNames.TopicPrefix ? TermKind.Topic : TermKind.Author;

    // A name is also found by its slug, and so is a former one.
    private static string? FindFormerName(Taxonomy taxonomy, TermKind kind, string slug) =>
        taxonomy
            .GetRecords(kind)
            .Values.FirstOrDefault(term => term.MovedTo is not null && ListNames.GetSlugs(term.Name).Contains(slug))
            ?.Name;
}
