using System.Runtime.CompilerServices;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Publication.Redirects;

/// <summary>Writes the redirect table as CSV.</summary>
internal sealed class RedirectExporter(SiteRecordStore store)
{
    private const int PageSize = 2_000;

    public async Task WriteAsync(Stream output, CancellationToken cancellation)
    {
        // Without a byte order mark, Excel does not read UTF-8.
        var header = "\uFEFF" + RedirectCsv.Header;
        // The first read comes before any byte, so that an outage can still be reported.
        await foreach (var rules in ReadPagesAsync(cancellation))
        {
            await output.WriteAsync(Encoding.UTF8.GetBytes(header + ToRows(rules)), cancellation);
            header = "";
        }
    }

    /// <summary>Reads the rules with their keys. The last page has the patterns, and may be empty.</summary>
    public async IAsyncEnumerable<IEnumerable<KeyValuePair<string, RedirectRule>>> ReadPagesAsync(
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var records = await store.ListAsync(SiteRecordKinds.Redirect, "", PageSize, cancellation);
        while (records.Count > 0)
        {
            yield return records.Select(ToRule);
            records = await store.ListAsync(SiteRecordKinds.Redirect, records[^1].Key, PageSize, cancellation);
        }
        var patterns = await store.ListAsync(SiteRecordKinds.RedirectPattern, "", int.MaxValue, cancellation);
        yield return patterns.Select(ToRule).OrderBy(rule => rule.Value.Rank);
    }

    /// <summary>Writes further rows for <see cref="ListMovedTerms(SiteOptions)"/>.</summary>
    public static async Task WriteMovedTermsAsync(SiteOptions site, Stream output, CancellationToken cancellation) =>
        await output.WriteAsync(Encoding.UTF8.GetBytes(ToRows(ListMovedTerms(site))), cancellation);

    /// <summary>Rules for renamed and merged terms, which this site redirects without one.</summary>
    public static IEnumerable<KeyValuePair<string, RedirectRule>> ListMovedTerms(SiteOptions site) =>
        Enum.GetValues<TermKind>().SelectMany(kind => ListMovedTerms(site, kind));

    private static IEnumerable<KeyValuePair<string, RedirectRule>> ListMovedTerms(SiteOptions site, TermKind kind)
    {
        var taxonomy = site.GetTaxonomy();
        foreach (var term in taxonomy.GetRecords(kind).Values)
        foreach (var edition in site.Editions.Select(edition => edition.Segment).Prepend(""))
        {
            var from = TermAddress.GetPath(site, kind, term.Names, edition);
            var to = TermAddress.GetPath(site, kind, taxonomy.Resolve(kind, term.Names), edition);
            if (from != to)
                yield return new(FormerUrl.ToKey(from)!, new(to, StatusCodes.Status301MovedPermanently));
        }
    }

    private static KeyValuePair<string, RedirectRule> ToRule(SiteRecord record) =>
        new(record.Key, record.Read<RedirectRule>()!);

    private static string ToRows(IEnumerable<KeyValuePair<string, RedirectRule>> rules) =>
        string.Concat(rules.Select(rule => RedirectCsv.WriteRow(rule.Key, rule.Value)));
}
