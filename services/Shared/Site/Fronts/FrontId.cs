using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Site.Fronts;

/// <summary>
/// Ids of fronts: <c>home</c>, <c>home.fa</c>, <c>section.news.local</c>, <c>section.fa.news</c>. The dots stand for
/// the slashes of the page's address, so that an id is one segment of a URL. No slug has a dot.
/// </summary>
public static class FrontId
{
    private const string Home = "home";
    private const string Section = "section";
    private const int MaxLength = 600;

    /// <summary>The front of an edition's home page, by its segment; empty for the first edition.</summary>
    public static string ForHome(string edition) => edition.Length == 0 ? Home : $"{Home}.{edition}";

    /// <summary>The front of the section at a decoded address, such as <c>fa/news</c>.</summary>
    public static string ForSection(string address) => $"{Section}.{address.Replace('/', '.')}";

    /// <summary>Whether a text has the form of an id. Its page need not exist.</summary>
    public static bool IsValid(string id) =>
        id.Length <= MaxLength
        && id.Split('.') is ([Home] or [Home, _] or [Section, _, ..]) and var parts
        && parts.All(part => part.Length > 0 && !part.Any(sign => sign is '/' or '%' || char.IsControl(sign)));

    /// <summary>Whether a valid id is that of a home page.</summary>
    public static bool IsHome(string id) => id.StartsWith(Home, StringComparison.Ordinal);

    /// <summary>The decoded address of a front's page, without slashes around it.</summary>
    public static string GetAddress(string id) => string.Join('/', id.Split('.').Skip(1));

    /// <summary>The percent-encoded path of a front's page.</summary>
    public static string GetPath(string id) =>
        "/" + string.Join('/', id.Split('.').Skip(1).Select(Uri.EscapeDataString));

    /// <summary>Whether a front is within a <see cref="SectionLimit"/>. Home pages are beyond every limit.</summary>
    public static bool IsWithin(string id, string? sections, SiteOptions site)
    {
        if (sections is null || IsHome(id))
            return sections is null;
        var segments = id.Split('.')[1..];
        if (site.Editions.Any(edition => edition.Segment == segments[0]))
            segments = segments[1..];
        // A limit has the plain slug of a section whose URL is reserved: "search" for /search-section.
        var limits = sections
            .Split(' ')
            .Select(limit => limit.Split('/'))
            .Select(limit => string.Join('/', [ReservedPaths.GetSectionSegment(limit[0]), .. limit[1..]]));
        return SectionLimit.Includes(string.Join(' ', limits.Append(sections)), string.Join('/', segments));
    }
}
