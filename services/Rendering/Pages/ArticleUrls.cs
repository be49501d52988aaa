using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Resolves addresses of articles. Its earlier paths are not kept: the id at the end identifies the article. What
/// follows the id is ignored, because programs that make links of text often take the next signs of the sentence too.
/// </summary>
internal static partial class ArticleUrls
{
    /// <summary>The last id in a decoded address, or null.</summary>
    public static string? FindArticleId(string path) =>
        IdAtEnd().Match(path) is { Success: true } match ? match.Groups[1].Value : null;

    /// <summary>Splits the address of a live blog's post into that of the article and the id of the post.</summary>
    public static (string Article, string? PostId) SplitPost(string path) =>
        PostAtEnd().Match(path) is { Success: true } match
            ? (match.Groups[1].Value, match.Groups[2].Value)
            : (path, null);

    /// <summary>Compares a decoded address with the article that has its id.</summary>
    public static ArticleUrlState Resolve(string path, Article? article) =>
        article switch
        {
            null => ArticleUrlState.Missing,
            { Status: ArticleStatus.Withdrawn } => ArticleUrlState.Gone,
            _ => PathString.FromUriComponent(article.Path!).Value == path
                ? ArticleUrlState.Current
                : ArticleUrlState.Moved,
        };

    /// <summary>
    /// Parses the query parameter <c>page</c>. False if it is invalid; <paramref name="number"/> is null if it is
    /// missing.
    /// </summary>
    public static bool TryParsePageNumber(string? page, out int? number)
    {
        number = null;
        if (string.IsNullOrEmpty(page))
            return true;
        if (
            !int.TryParse(page, NumberStyles.None, CultureInfo.InvariantCulture, out var parsed)
            || parsed is < 1 or > LastPage
        )
            return false;
        number = parsed;
        return true;
    }

    /// <summary>
    /// Parses the page number of a list that is counted from the newest article: 1 if it is missing, null if it is
    /// invalid.
    /// </summary>
    public static int? ParsePageNumber(string? page) =>
        TryParsePageNumber(page, out var number) && (number ?? 1) <= LastPageFromNewest ? number ?? 1 : null;

    private const int LastPage = 1_000_000;

    // The store walks through its index past all articles before a page, so deep pages are expensive.
    private const int LastPageFromNewest = 10_000;

    [GeneratedRegex("^(.*-[a-z0-9]{16})/([a-z0-9]{16})$", RegexOptions.CultureInvariant, RegexTimeout.Milliseconds)]
    private static partial Regex PostAtEnd();

    [GeneratedRegex(
        @"^.*-([a-z0-9]{16})(?:[^\p{L}\p{N}-].*)?$",
        RegexOptions.CultureInvariant | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex IdAtEnd();
}
