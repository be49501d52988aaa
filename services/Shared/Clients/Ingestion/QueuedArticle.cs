using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>An article in the API's format, with the fields that the newsroom reads.</summary>
public sealed record QueuedArticle(string Headline, string? Standfirst, string? Body, string? Language)
{
    public Source? Source { get; init; }
    public DateTimeOffset? Embargo { get; init; }
    public DateTimeOffset? UnpublishAt { get; init; }

    public DateTimeOffset? Expires { get; init; }
    public IReadOnlyList<NoteRequest>? Notes { get; init; }
    public ArticleKind? Kind { get; init; }

    public DateTimeOffset? LiveEnded { get; init; }
    public IReadOnlyList<string> Section { get; init; } = [];
    public IReadOnlyList<string> Bylines { get; init; } = [];
    public IReadOnlyList<string> KeyPoints { get; init; } = [];
    public IReadOnlyList<Picture> Pictures { get; init; } = [];
}
