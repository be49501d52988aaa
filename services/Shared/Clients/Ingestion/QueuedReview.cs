using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>
/// The field <c>review</c> of <c>GET /api/articles/{id}</c>; <c>openapi.json</c> describes its fields.
/// </summary>
public sealed record QueuedReview(string State, string Tag, DateTimeOffset Since, IReadOnlyList<string> Reasons)
{
    public DateTimeOffset? SuggestedTime { get; init; }
    public IReadOnlyList<string>? EditorNotes { get; init; }
    public IReadOnlyList<Candidate>? Candidates { get; init; }
    public string? Decision { get; init; }
    public QueuedArticle? Article { get; init; }
    public VersionDifference? Difference { get; init; }

    /// <summary>A public article that a suspected kill may mean.</summary>
    public sealed record Candidate(string Id, string Headline);
}
