using Broadsheet.Contracts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Site.Comments;

/// <summary>The facts about an article that decide over its comments, as Rendering knows them now.</summary>
/// <param name="Id">Id of the article, also if it was asked for by that of a merged copy.</param>
/// <param name="AlsoAs">Ids of its merged copies, whose comments belong to the same thread.</param>
/// <param name="Section">Path of its section.</param>
public sealed record CommentedArticle(string Id, IReadOnlyList<string> AlsoAs, string Section)
{
    /// <summary>Rendering's endpoint. It takes ids, and returns the known articles under those.</summary>
    public const string Path = "/render/comments/articles";

    public bool IsPublic { get; init; }

    public bool IsErased { get; init; }

    /// <summary>Null unless it is public.</summary>
    public string? Headline { get; init; }

    public int Version { get; init; }

    public DateTimeOffset Published { get; init; }

    /// <summary>The access levels that may read it; null if it is free.</summary>
    public IReadOnlyList<string>? RestrictedTo { get; init; }

    public static CommentedArticle From(Article article)
    {
        var isPublic = article.Status == ArticleStatus.Published;
        return new(article.Id, article.AlsoAs, SectionLimit.ToPath(article.Section))
        {
            IsPublic = isPublic,
            IsErased = article.IsErased(),
            Headline = isPublic ? article.Headline : null,
            Version = article.Version,
            Published = article.FirstPublished,
            RestrictedTo = article.RestrictedTo,
        };
    }

    public string[] ListIds() => [Id, .. AlsoAs];
}
