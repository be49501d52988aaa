using Broadsheet.Contracts;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// The state that all processes share. It is a document of its index, so it is lost with the articles.
/// </summary>
internal sealed record IndexState
{
    /// <summary>The id of the document. No article has such an id.</summary>
    public const string Id = "state:index";

    /// <summary>The start time of the last complete export read; null while the index is incomplete.</summary>
    public DateTimeOffset? Checkpoint { get; init; }

    /// <summary>The latest request of an operator that this index answers.</summary>
    public RebuildRequested? Request { get; init; }

    /// <summary>The process that fills this index.</summary>
    public string? Holder { get; init; }

    /// <summary>The time after which another process may take over.</summary>
    public DateTimeOffset HeldUntil { get; init; }

    /// <summary>The number of articles that the rebuild has written.</summary>
    public int Articles { get; init; }

    /// <summary>The place in the export at which an interrupted rebuild resumes.</summary>
    public string? Progress { get; init; }

    /// <summary>The number of articles before <see cref="Progress"/>.</summary>
    public int SavedArticles { get; init; }
}
