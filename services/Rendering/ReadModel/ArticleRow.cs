using System.Text.Json;
using Broadsheet.Contracts;
using MongoDB.Bson.Serialization.Attributes;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>An article of the read model in MongoDB, with all its lists.</summary>
internal sealed class ArticleRow
{
    [BsonId]
    public string Id { get; init; } = "";
    public int Version { get; init; }
    public ArticleStatus Status { get; init; }
    public string Path { get; init; } = "";
    public IReadOnlyList<string> Lists { get; init; } = [];
    public IReadOnlyList<string> ListsBefore { get; init; } = [];
    public DateTimeOffset FirstPublished { get; init; }
    public DateTimeOffset? FirstPublishedBefore { get; init; }
    public DateTimeOffset StoredAt { get; init; }
    public DateTimeOffset Updated { get; init; }
    public DateTimeOffset? UpdatedBefore { get; init; }

    [BsonIgnoreIfNull]
    public DateTimeOffset? NotedAt { get; init; }

    // JSON, so that both stores return exactly the same. The summary is the article without its body.
    public string Summary { get; init; } = "";
    public string Article { get; init; } = "";

    /// <summary>The row of a version that is new to the read model.</summary>
    public static ArticleRow Create(ArticlePublished version) =>
        new()
        {
            Id = version.Article.Id,
            Version = version.Article.Version,
            Status = version.Article.Status,
            Path = version.Article.Path!,
            Lists = ListNames.ForArticle(version.Article),
            FirstPublished = version.Article.FirstPublished,
            StoredAt = version.StoredAt,
            Updated = version.Article.Updated,
            NotedAt = version.Article.Notes.Max(note => (DateTimeOffset?)note.Time),
            Summary = Serialize(ArticleSummary.Create(version.Article)),
            Article = Serialize(version.Article),
        };

    /// <summary>Reads <see cref="Article"/> or <see cref="Summary"/>.</summary>
    public static Article Parse(string json) => JsonSerializer.Deserialize<Article>(json, JsonDefaults.Options)!;

    private static string Serialize(Article article) => JsonSerializer.Serialize(article, JsonDefaults.Options);
}
