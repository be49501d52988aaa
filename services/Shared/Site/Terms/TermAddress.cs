using Broadsheet.Site.Urls;

namespace Broadsheet.Site.Terms;

/// <summary>The URLs of the pages of sections, topics and authors.</summary>
public static class TermAddress
{
    private const string ReservedSuffix = "-section";

    /// <summary>The percent-encoded path of a term's page in the edition with a segment.</summary>
    public static string GetPath(SiteOptions site, TermKind kind, IReadOnlyList<string> names, string edition)
    {
        string[] segments =
            kind == TermKind.Section
                ? Spell(site, ArticleAddress.CreateSectionPath(names, edition, site)).Split('/')
                : [edition, kind == TermKind.Topic ? "topics" : "authors", NameKey.Create(names[0])];
        return string.Concat(segments.Where(part => part.Length > 0).Select(part => "/" + Uri.EscapeDataString(part)));
    }

    /// <summary>
    /// The decoded URL of the section at an address, with each <see cref="Term.UrlSlug"/>. Lists, fronts and limits
    /// keep to the address, so a process that lacks the record cannot split a section in two.
    /// </summary>
    public static string Spell(SiteOptions site, string address)
    {
        var records = site.GetTaxonomy().GetRecords(TermKind.Section);
        if (records.Count == 0)
            return address;
        var segments = address.Split('/');
        var first = site.Editions.Any(other => other.Segment == segments[0]) ? 1 : 0;
        var parent = "";
        for (var index = first; index < segments.Length; index++)
        {
            var key = parent + segments[index];
            var slug = records.GetValueOrDefault(key)?.UrlSlug;
            if (slug is not null && records.GetValueOrDefault(parent + slug)?.MovedTo is not null)
                segments[index] = slug;
            parent = key + "/";
        }
        return string.Join('/', segments);
    }

    /// <summary>The address that <see cref="Spell"/> turns into this decoded URL; else the URL itself.</summary>
    public static string Unspell(SiteOptions site, string url)
    {
        var address = ResolveSection(site, url);
        return address != url && Spell(site, address) == url ? address : url;
    }

    /// <summary>Today's address of a section, for a decoded one such as <c>fa/news/local</c>.</summary>
    public static string ResolveSection(SiteOptions site, string address)
    {
        var segments = address.Split('/');
        var edition = site.Editions.Any(other => other.Segment == segments[0]) ? segments[0] : "";
        var names = GetSectionNames(site, segments[(edition.Length == 0 ? 0 : 1)..]);
        var moved = site.GetTaxonomy().Resolve(TermKind.Section, names);
        return SectionLimit.ToPath(moved) == SectionLimit.ToPath(names)
            ? address
            : ArticleAddress.CreateSectionPath(moved, edition, site);
    }

    /// <summary>The segments of a section's address within an edition, without the suffix of a reserved name.</summary>
    public static string[] GetSectionNames(SiteOptions site, string[] segments) =>
        segments is [var first, .. var others]
        && first.EndsWith(ReservedSuffix, StringComparison.Ordinal)
        && first[..^ReservedSuffix.Length] is var plain
        && ArticleAddress.CreateSectionPath([plain], "", site) == first
            ? [plain, .. others]
            : segments;
}
