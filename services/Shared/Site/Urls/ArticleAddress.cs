using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Site.Urls;

/// <summary>
/// Builds and reads the address of an article's page: <c>/{section}/{yyyy}/{mm}/{dd}/{slug}-{id}</c>, percent-encoded.
/// Editions other than the first add their segment in front: <c>/fa/{section}/…</c>. Each name of the section is one
/// segment before the year.
/// </summary>
public static partial class ArticleAddress
{
    /// <summary>Maximum length of an article's slug, in characters.</summary>
    public const int SlugLength = 80;

    // Year, month, day and slug.
    private const int SegmentsAfterSection = 4;

    /// <summary>
    /// The article with path, edition and section path, made from language, section, slug or headline and the day of
    /// first publication in the publication's time zone.
    /// </summary>
    public static Article Assign(Article article, SiteOptions site)
    {
        var edition = site.EditionFor(article.Language)?.Segment ?? "";
        var sectionPath = CreateSectionPath(article.Section, edition, site);
        var path = new StringBuilder();
        foreach (var segment in TermAddress.Spell(site, sectionPath).Split('/', StringSplitOptions.RemoveEmptyEntries))
            path.Append('/').Append(Uri.EscapeDataString(segment));
        var published = TimeZoneInfo.ConvertTime(article.FirstPublished, site.FindZone());
        path.Append(CultureInfo.InvariantCulture, $"/{published:yyyy'/'MM'/'dd}/");
        var words = article.Slug ?? Slug.Create(article.Headline, SlugLength, article.Language);
        path.Append(Uri.EscapeDataString(words.Length > 0 ? words : "article")).Append('-').Append(article.Id);
        return article with { Path = path.ToString(), Edition = edition, SectionPath = sectionPath };
    }

    /// <summary>The decoded address of the section with these names, in the edition with a segment.</summary>
    public static string CreateSectionPath(IReadOnlyList<string> section, string edition, SiteOptions site)
    {
        var segments = new List<string>();
        if (edition.Length > 0)
            segments.Add(edition);
        foreach (var (depth, name) in section.Index())
        {
            var slug = Slug.Create(name) is { Length: > 0 } segment ? segment : "section";
            if (depth == 0)
                slug = site.Editions.Any(other => other.Segment == slug)
                    ? slug + "-section"
                    : ReservedPaths.GetSectionSegment(slug);
            segments.Add(slug);
        }
        return string.Join('/', segments);
    }

    /// <summary>The id in the URL or path of an article's page, or in its permanent link; else null.</summary>
    public static string? FindId(string text) =>
        IdInUrl().Match(text) is { Success: true } match ? match.Groups[1].Value : null;

    /// <summary>The address of a post of a live blog: a page that begins with it.</summary>
    public static string GetPostPath(string articlePath, string postId) => $"{articlePath}/{postId}#post-{postId}";

    /// <summary>The decoded address of the article's section, without slashes around it.</summary>
    public static string GetSectionPath(Article article) =>
        article.SectionPath
        ?? string.Join('/', GetSegments(article).SkipLast(SegmentsAfterSection).Select(Uri.UnescapeDataString));

    /// <summary>The segment of the article's edition; empty for the first edition.</summary>
    public static string GetEdition(Article article) =>
        article.Edition
        ?? (
            GetSegments(article) is var segments && segments.Length - SegmentsAfterSection > article.Section.Count
                ? Uri.UnescapeDataString(segments[0])
                : ""
        );

    // Earlier releases stored the path alone.
    private static string[] GetSegments(Article article) =>
        article.Path!.Split('/', StringSplitOptions.RemoveEmptyEntries);

    [GeneratedRegex(
        @"/(?:articles/|\d{4}/\d\d/\d\d/[^/?#]*-)([a-z0-9]{16})(?![a-z0-9-])",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex IdInUrl();
}
