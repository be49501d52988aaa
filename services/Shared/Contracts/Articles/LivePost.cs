namespace Broadsheet.Contracts;

/// <summary>A post of a live blog. It changes by itself, without a new version of its article.</summary>
public sealed record LivePost : ExtensibleRecord
{
    /// <summary>
    /// 16 characters of <c>a-z2-7</c>, derived from the article and the sender's own identifier of the post.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>Id of the article that is the live blog.</summary>
    public required string ArticleId { get; init; }

    /// <summary>1 for a new post, and one more for each change.</summary>
    public required int Revision { get; init; }

    /// <summary>Whether readers may see the post. A withdrawn post has no text, and cannot come back.</summary>
    public ArticleStatus Status { get; init; } = ArticleStatus.Published;

    /// <summary>Its title, plain text; absent if it has none.</summary>
    public string? Headline { get; init; }

    /// <summary>The text, in the same HTML subset as an article's <c>body</c>.</summary>
    public string Body { get; init; } = "";

    /// <summary>Names of its authors.</summary>
    public IReadOnlyList<Byline> Bylines { get; init; } = [];

    /// <summary>Its pictures; they stand below the text.</summary>
    public IReadOnlyList<Picture> Pictures { get; init; } = [];

    /// <summary>Time of the post. Posts are sorted by it.</summary>
    public required DateTimeOffset Published { get; init; }

    /// <summary>Time of its last change.</summary>
    public required DateTimeOffset Updated { get; init; }

    /// <summary>Whether it is pinned above all other posts. A live blog has at most one pinned post.</summary>
    public bool IsPinned { get; init; }

    /// <summary>Whether it is listed among the key events at the top of the live blog.</summary>
    public bool IsKeyEvent { get; init; }
}
