using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Site;

namespace Broadsheet.Publication.Redirects;

/// <summary>Writes the redirect table as CSV.</summary>
internal sealed class RedirectExporter(SiteRecordStore store)
{
    private const int PageSize = 2_000;

    public async Task WriteAsync(Stream output, CancellationToken cancellation)
    {
        // The first read comes before any byte, so that an outage can still be reported.
        var records = await store.ListAsync(SiteRecordKinds.Redirect, "", PageSize, cancellation);
        // Without a byte order mark, Excel does not read UTF-8.
        await output.WriteAsync(Encoding.UTF8.GetBytes("\uFEFF" + RedirectCsv.Header), cancellation);
        while (records.Count > 0)
        {
            await output.WriteAsync(ToRows(records), cancellation);
            records = await store.ListAsync(SiteRecordKinds.Redirect, records[^1].Key, PageSize, cancellation);
        }
        var patterns = await store.ListAsync(SiteRecordKinds.RedirectPattern, "", int.MaxValue, cancellation);
        await output.WriteAsync(ToRows(patterns.OrderBy(record => record.Read<RedirectRule>()!.Rank)), cancellation);
    }

    /// <summary>Writes further rows for renamed and merged terms, which this site redirects without a rule.</summary>
    public static async Task WriteMovedTermsAsync(SiteOptions site, Stream output, CancellationToken cancellation)
    {
        foreach (var row in Enum.GetValues<TermKind>().SelectMany(kind => ListMovedTerms(site, kind)))
            await output.WriteAsync(Encoding.UTF8.GetBytes(row), cancellation);
    }

    private static IEnumerable<string> ListMovedTerms(SiteOptions site, TermKind kind)
    {
        var taxonomy = site.GetTaxonomy();
        foreach (var term in taxonomy.GetRecords(kind).Values)
        foreach (var edition in site.Editions.Select(edition => edition.Segment).Prepend(""))
        {
            var from = TermAddress.GetPath(site, kind, term.Names, edition);
            var to = TermAddress.GetPath(site, kind, taxonomy.Resolve(kind, term.Names), edition);
            if (from != to)
                yield return RedirectCsv.WriteRow(
                    FormerUrl.ToKey(from)!,
                    new(to, StatusCodes.Status301MovedPermanently)
                );
        }
    }

    private static byte[] ToRows(IEnumerable<SiteRecord> records)
    {
        var rows = records.Select(record => RedirectCsv.WriteRow(record.Key, record.Read<RedirectRule>()!));
        return Encoding.UTF8.GetBytes(string.Concat(rows));
    }
}
