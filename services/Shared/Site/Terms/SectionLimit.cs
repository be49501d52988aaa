using Broadsheet.Contracts;
using Broadsheet.Site.Urls;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Site.Terms;

/// <summary>
/// The sections to which an API key is limited, as paths with spaces between them: <c>sport news/local</c>. Each
/// includes its subsections, in every edition. Null is no limit.
/// </summary>
public static class SectionLimit
{
    /// <summary>The header in which Ingestion passes the limit on to Storage, percent-encoded.</summary>
    public const string Header = "Key-Sections";

    /// <summary>The path of a section's names, the outermost first.</summary>
    public static string ToPath(IEnumerable<string> names) => string.Join('/', names.Select(name => Slug.Create(name)));

    /// <summary>Whether an article is within a limit.</summary>
    public static bool Includes(string? sections, Article article) =>
        sections is null || Includes(sections, ToPath(article.Section));

    /// <summary>Whether the path of a section is within a limit.</summary>
    public static bool Includes(string? sections, string path) =>
        sections?.Split(' ').Any(section => (path + "/").StartsWith(section + "/", StringComparison.Ordinal)) ?? true;

    /// <summary>The limit of a request that Ingestion has forwarded.</summary>
    public static string? ReadHeader(HttpRequest request) =>
        request.Headers[Header] is [{ } sections] ? Uri.UnescapeDataString(sections) : null;

    /// <summary>The refusal of a request beyond a limit. It says nothing of the article.</summary>
    public static Problem DescribeRefusal(string sections) =>
        new(
            $"This key is limited to the sections {string.Join(", ", sections.Split(' '))}, and the request reaches "
                + "beyond them. Check the article's section and guid, or use another key.",
            StatusCodes.Status403Forbidden
        );
}
