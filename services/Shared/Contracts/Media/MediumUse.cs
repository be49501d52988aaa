namespace Broadsheet.Contracts;

/// <summary>An article that has a picture: in its current version, a scheduled change, a copy or a post.</summary>
public sealed record MediumUse
{
    /// <summary>The most articles that are listed for one picture.</summary>
    public const int MostListed = 200;

    /// <summary>Names the article in <c>/api/articles/{id}</c>.</summary>
    public required string ArticleId { get; init; }

    /// <summary>The article's current headline, as plain text.</summary>
    public required string Headline { get; init; }

    /// <summary>Path of its section, as in the limit of a key: <c>news/local</c>.</summary>
    public required string Section { get; init; }

    /// <summary>Whether it is published or withdrawn.</summary>
    public required ArticleStatus Status { get; init; }

    /// <summary>Time of its first publication.</summary>
    public required DateTimeOffset FirstPublished { get; init; }

    /// <summary>The picture with the article's own caption; absent if only a change or a copy has it.</summary>
    public Picture? Picture { get; init; }
}
