using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Addresses of sections in the read model: decoded segments joined by slashes, without a leading slash, such as
/// <c>news/politics</c>. In an edition other than the first they begin with its segment: <c>fa/news</c>. They are the
/// part of an article's path before the year, month, day and slug.
/// </summary>
internal static class SectionAddresses
{
    /// <summary>The parent of the first edition's outermost sections.</summary>
    public const string All = "";

    /// <summary>
    /// The address of the article's section. An article whose path begins with a segment that was reserved later keeps
    /// its path, and is listed with the newer articles of its section.
    /// </summary>
    public static string ForArticle(Article article) =>
        AvoidReserved(EditionOf(article), ArticleAddress.GetSectionPath(article));

    /// <summary>The address of the section at a decoded path within an edition.</summary>
    public static string ForPath(string edition, string path) =>
        AvoidReserved(edition, edition.Length == 0 ? path : $"{edition}/{path}");

    private static string AvoidReserved(string edition, string address)
    {
        var (segments, outermost) = (address.Split('/'), edition.Length == 0 ? 0 : 1);
        if (outermost < segments.Length)
            segments[outermost] = ReservedPaths.GetSectionSegment(segments[outermost]);
        return string.Join('/', segments);
    }

    /// <summary>The segment of the article's edition; empty for the first edition.</summary>
    public static string EditionOf(Article article) => ArticleAddress.GetEdition(article);

    /// <summary>
    /// <see cref="All"/>, then the edition (unless it is the first), then the article's section and its parents,
    /// outermost first.
    /// </summary>
    public static IReadOnlyList<string> Levels(Article article) => Levels(ForArticle(article));

    /// <summary>The article's section and its parents, outermost first.</summary>
    public static IReadOnlyList<string> LevelsInEdition(Article article) =>
        [.. Levels(article).Skip(EditionOf(article).Length == 0 ? 1 : 2)];

    /// <summary><see cref="All"/>, then the section and its parents, outermost first.</summary>
    public static IReadOnlyList<string> Levels(string address)
    {
        var levels = new List<string> { All };
        if (address == All)
            return levels;
        for (var slash = address.IndexOf('/'); slash >= 0; slash = address.IndexOf('/', slash + 1))
            levels.Add(address[..slash]);
        levels.Add(address);
        return levels;
    }

    /// <summary>The address of the parent section.</summary>
    public static string ParentOf(string address) =>
        address.LastIndexOf('/') is var slash and >= 0 ? address[..slash] : All;

    /// <summary>Groups sections by the address directly above them, and keeps their order.</summary>
    public static ILookup<string, Section> GroupByParent(IEnumerable<Section> sections) =>
        sections.ToLookup(section => ParentOf(section.Address));

    /// <summary>Percent-encodes an address for links and tags.</summary>
    public static string Encode(string address) => string.Join('/', address.Split('/').Select(Uri.EscapeDataString));

    /// <summary>The percent-encoded path of a section's page.</summary>
    public static string GetPath(SiteOptions site, string address) => "/" + Encode(TermAddress.Spell(site, address));

    /// <summary>Describes the section at <paramref name="address"/> by its newest article.</summary>
    public static Section Describe(string address, Article newest)
    {
        var edition = EditionOf(newest);
        return new(
            address,
            [.. newest.Section.Take(address.Count(letter => letter == '/') + (edition.Length == 0 ? 1 : 0))],
            newest.Language,
            newest.FirstPublished
        )
        {
            Edition = edition,
        };
    }
}
