using System.Globalization;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Terms;

/// <summary>Reads terms: the editors' records, and from Rendering those that published articles use.</summary>
internal sealed class TermCatalog(
    IOptions<SiteOptions> site,
    SiteRecordStore store,
    DocumentCollection<TermMove> moves,
    RenderingServiceClient rendering
)
{
    /// <summary>The terms of a kind. Of topics and authors, only those with these keys have their articles.</summary>
    public async Task<TermSet> LoadAsync(TermKind kind, IReadOnlyList<string>? keys, CancellationToken cancellation) =>
        new(site.Value, kind, await rendering.CountTermsAsync(new(kind, keys), cancellation).RequireAsync());

    /// <summary>A page of the terms whose names contain a text.</summary>
    public async Task<Result<TermListPage>> ListAsync(
        TermKind kind,
        string text,
        PageQuery query,
        CancellationToken cancellation
    )
    {
        // Before the counts, so that these are final if no move is listed.
        var running = await moves.ScanAsync(cancellation);
        var all = await LoadAsync(kind, null, cancellation);
        var (key, slug) = (NameKey.Create(text), Slug.Create(text));
        var found = all
            .Entries.Where(entry =>
                entry.Key.Contains(key, StringComparison.Ordinal)
                || (
                    slug.Length > 0 && Slug.Create(entry.Key, int.MaxValue / 2).Contains(slug, StringComparison.Ordinal)
                )
            )
            .ToList();
        if (FindStart(found, query.After) is not { } skip)
            return NeighbourCursor.Lost;
        var page = found.Skip(skip).Take(query.Limit).ToList();
        if (skip + page.Count < found.Count)
            query.LinkTo(NeighbourCursor.Create(page[^1].Key, found[skip + page.Count].Key));
        // The spelling of a name costs a query, so it is read for the page alone.
        var named =
            kind == TermKind.Section ? all : await LoadAsync(kind, [.. page.Select(entry => entry.Key)], cancellation);
        return new TermListPage(
            [.. page.Select(entry => named.Find(entry.Key)).OfType<TermEntry>().Select(named.ToReport)],
            found.Count,
            skip + page.Count < found.Count ? skip + page.Count : null,
            [.. running.Where(move => move.Kind == kind && !move.IsFinished).Select(move => move.ToReport())]
        );
    }

    // The field next is a count of entries, and so skips some when earlier ones are deleted. The link does not.
    private static int? FindStart(List<TermEntry> found, string? after)
    {
        if (after is null)
            return 0;
        return int.TryParse(after, CultureInfo.InvariantCulture, out var count)
            ? count
            : NeighbourCursor.FindStart(found.Select(entry => entry.Key), after);
    }

    /// <summary>A term with its version, which is 1 until it has a record.</summary>
    public async Task<Result<TermReport>> FindAsync(TermKind kind, string key, CancellationToken cancellation)
    {
        var version = (await store.FindAsync(Term.GetRecordKind(kind), key, cancellation))?.Version ?? 0;
        var set = await LoadAsync(kind, [key], cancellation);
        return set.Get(key).Then<TermReport>(entry => set.ToReport(entry) with { Version = version + 1 });
    }
}
