using System.Diagnostics.CodeAnalysis;

namespace Broadsheet.Contracts;

/// <summary>
/// Cache tag of all pages that show an article, as in <see cref="PagesChanged.Tags"/> and <c>Cache-Tag</c>.
/// </summary>
public static class ArticleTag
{
    /// <summary>
    /// The tag of the files that list too many articles to name each: sitemaps, the podcast and TV feeds.
    /// </summary>
    public const string Any = "any-article";

    private const string Prefix = "article:";

    /// <summary>The tag of an article.</summary>
    public static string FromId(string articleId) => Prefix + articleId;

    /// <summary>The tag of the pages that show only an article's headline.</summary>
    public static string ForHeadline(string articleId) => "headline:" + articleId;

    /// <summary>The tag of the pages that show only an article's card.</summary>
    public static string ForCard(string articleId) => "card:" + articleId;

    /// <summary>The tags of all pages that show anything of an article.</summary>
    public static string[] ListAll(string articleId) => [FromId(articleId), ForHeadline(articleId), ForCard(articleId)];

    /// <summary>Reads the article's id from a tag. Returns false for other tags.</summary>
    public static bool TryGetId(string tag, [NotNullWhen(true)] out string? articleId)
    {
        articleId = tag.StartsWith(Prefix, StringComparison.Ordinal) ? tag[Prefix.Length..] : null;
        return articleId is not null;
    }
}
