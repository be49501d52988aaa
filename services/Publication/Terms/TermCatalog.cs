using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Site;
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
    private static readonly Problem Uncounted = new(
        "The articles cannot be counted, because Rendering is down or being rebuilt. Try again in a moment.",
        StatusCodes.Status503ServiceUnavailable
    );

    /// <summary>The terms of a kind. Of topics and authors, only those with these keys have their articles.</summary>
    public async Task<Result<TermSet>> LoadAsync(
        TermKind kind,
        IReadOnlyList<string>? keys,
        CancellationToken cancellation
    ) =>
        (await rendering.CountTermsAsync(new(kind, keys), cancellation)).Value is { } usage
            ? new TermSet(site.Value, kind, usage)
            : Uncounted;

    /// <summary>A page of the terms whose names contain a text.</summary>
    public async Task<Result<TermListPage>> ListAsync(
        TermKind kind,
        string text,
        int skip,
        int take,
        CancellationToken cancellation
    )
    {
        // Before the counts, so that these are final if no move is listed.
        var running = await moves.ScanAsync(cancellation);
        var all = await LoadAsync(kind, null, cancellation);
        if (!all.Ok)
            return all.Problem;
        var (key, slug) = (NameKey.Create(text), Slug.Create(text));
        var found = all
            .Value.Entries.Where(entry =>
                entry.Key.Contains(key, StringComparison.Ordinal)
                || (
                    slug.Length > 0 && Slug.Create(entry.Key, int.MaxValue / 2).Contains(slug, StringComparison.Ordinal)
                )
            )
            .ToList();
        var page = found.Skip(skip).Take(take).ToList();
        // The spelling of a name costs a query, so it is read for the page alone.
        var named =
            kind == TermKind.Section ? all : await LoadAsync(kind, [.. page.Select(entry => entry.Key)], cancellation);
        return named.Then<TermListPage>(set => new TermListPage(
            [.. page.Select(entry => set.Find(entry.Key)).OfType<TermEntry>().Select(set.ToReport)],
            found.Count,
            skip + page.Count < found.Count ? skip + page.Count : null,
            [.. running.Where(move => move.Kind == kind && !move.IsFinished).Select(move => move.ToReport())]
        ));
    }

    /// <summary>A term with its version, which is 1 until it has a record.</summary>
    public async Task<Result<TermReport>> FindAsync(TermKind kind, string key, CancellationToken cancellation)
    {
        var version = (await store.FindAsync(Term.GetRecordKind(kind), key, cancellation))?.Version ?? 0;
        return (await LoadAsync(kind, [key], cancellation)).Then(set =>
            set.Get(key).Then<TermReport>(entry => set.ToReport(entry) with { Version = version + 1 })
        );
    }
}
