using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Clients.Ingestion;

/// <summary>An article with its state and its progress, as <c>GET /api/articles/{id}</c> returns it.</summary>
/// <remarks>It has only the fields that the newsroom reads.</remarks>
/// <param name="Id">The article's permanent id: 16 lower-case letters and digits.</param>
/// <param name="Version">The version that is stored; 0 before the first.</param>
/// <param name="Waiting">Number of copies that were accepted and not stored yet.</param>
/// <param name="State">
/// <c>published</c>, <c>embargoed</c>, <c>withdrawn</c> or <c>killed</c>; <c>review</c> or <c>rejected</c> if only the
/// queue has it.
/// </param>
/// <param name="Article">
/// The article in the format that the API accepts; absent while Storage cannot be reached.
/// </param>
public sealed record ArticleDetails(string Id, int Version, int Waiting, string? State, JsonObject? Article)
{
    /// <summary>Time at which this version was stored.</summary>
    public DateTimeOffset? Stored { get; init; }

    /// <summary>Time at which search first found this version; absent until then.</summary>
    public DateTimeOffset? Indexed { get; init; }

    /// <summary>Time at which pages first showed this version; absent until then.</summary>
    public DateTimeOffset? Visible { get; init; }

    /// <summary>Path of its page on the site, percent-encoded.</summary>
    public string? Path { get; init; }

    /// <summary>Absolute URL of its page.</summary>
    public string? Address { get; init; }

    /// <summary>Id of the article that has this one as a copy; absent for an article of its own.</summary>
    public string? PartOf { get; init; }

    /// <summary>The key, person or source that created this version.</summary>
    public string? By { get; init; }

    /// <summary>Number of updates from sources that wait for an editor's approval.</summary>
    public int Proposals { get; init; }

    /// <summary>Number of scheduled changes.</summary>
    public int Plans { get; init; }

    /// <summary>Number of scheduled changes that a conflicting edit has stopped. They need a new time.</summary>
    public int StoppedPlans { get; init; }

    /// <summary>Whether its source has killed or withheld the article, or it has expired.</summary>
    public bool IsWithdrawnBySource { get; init; }

    /// <summary>The <c>changeId</c> of each of the last 20 changes that had one; absent if none had.</summary>
    public IReadOnlyList<string>? ChangeIds { get; init; }

    /// <summary>The last version that changed the words or the notes; absent if none did.</summary>
    public int? TextVersion { get; init; }

    /// <summary>True if readers have never had it; otherwise absent.</summary>
    public bool? IsUnreleased { get; init; }

    /// <summary>The ids of its tables, by which fronts name them; absent while they are 1, 2, 3 and so on.</summary>
    public IReadOnlyList<int>? TableIds { get; init; }

    /// <summary>
    /// For a translation that needs attention: its original was <c>corrected</c>, <c>withdrawn</c>, <c>killed</c> or
    /// <c>restricted</c>. Otherwise absent.
    /// </summary>
    public string? OriginalChange { get; init; }

    /// <summary>The note that readers get instead of a killed article.</summary>
    public KillNotice? Kill { get; init; }

    /// <summary>Content that was removed from the newest copy or changed, one sentence each.</summary>
    public IReadOnlyList<string>? Changes { get; init; }

    /// <summary>The version that waits for review or was rejected; absent if there is none.</summary>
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
