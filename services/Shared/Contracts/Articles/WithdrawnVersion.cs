namespace Broadsheet.Contracts;

/// <summary>A version in which an article was withdrawn.</summary>
public sealed record WithdrawnVersion
{
    /// <summary>Id of the article.</summary>
    public required string ArticleId { get; init; }

    /// <summary>The version.</summary>
    public required int Version { get; init; }

    /// <summary>The withdrawn versions among some articles, each once. An expiry needs no receipts.</summary>
    public static IReadOnlyList<WithdrawnVersion> Find(IEnumerable<Article> articles) =>
        [
            .. articles
                .Where(article => article.Status == ArticleStatus.Withdrawn && !article.IsExpired())
                .Select(article => new WithdrawnVersion { ArticleId = article.Id, Version = article.Version })
                .Distinct(),
        ];
}
