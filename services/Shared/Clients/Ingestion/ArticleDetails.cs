using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Site;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The response of <c>GET /api/articles/{id}</c>; <c>openapi.json</c> describes its fields.</summary>
public sealed record ArticleDetails(string Id, int Version, int Waiting, string? State, JsonObject? Article)
{
    public DateTimeOffset? Stored { get; init; }
    public DateTimeOffset? Indexed { get; init; }
    public DateTimeOffset? Visible { get; init; }
    public string? Path { get; init; }
    public string? Address { get; init; }
    public string? PartOf { get; init; }
    public string? By { get; init; }
    public int Proposals { get; init; }
    public int Plans { get; init; }
    public int StoppedPlans { get; init; }
    public bool IsWithdrawnBySource { get; init; }
    public int? TextVersion { get; init; }
    public string? OriginalChange { get; init; }
    public KillNotice? Kill { get; init; }
    public IReadOnlyList<string>? Changes { get; init; }

    /// <summary>The version that waits for review or was rejected; null if there is none.</summary>
    public JsonObject? Review { get; init; }

    /// <summary>The tag of <see cref="Review"/>.</summary>
    [JsonIgnore]
    public string? ReviewTag => (string?)Review?["tag"];

    /// <summary>The content of <see cref="Review"/>, which is the article's own if none is stored.</summary>
    [JsonIgnore]
    public JsonObject? ReviewArticle => Review is null ? null : Review["article"]?.AsObject() ?? Article;

    public QueuedArticle? ReadArticle() => Article.Deserialize<QueuedArticle>(JsonDefaults.Options);

    /// <summary>Whether a note retracts it; false without content.</summary>
    public bool IsRetracted() =>
        Article?["notes"] is JsonArray notes
        && notes.Any(note => note?["kind"]?.ToString() == nameof(ArticleNoteKind.Retraction));

    /// <summary>The path of its section; null without content.</summary>
    public string? ReadSectionPath() => ReadArticle() is { } article ? SectionLimit.ToPath(article.Section) : null;

    public QueuedReview? ReadReview() => Review.Deserialize<QueuedReview>(JsonDefaults.Options);
}
