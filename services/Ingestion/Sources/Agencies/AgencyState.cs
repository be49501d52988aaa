using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Sources.Agencies;

/// <summary>The position of a source in an agency's stream of items.</summary>
internal sealed record AgencyState : ExtensibleRecord
{
    /// <summary>The source's URL when this was stored. <see cref="Next"/> is not valid for another one.</summary>
    public string? Address { get; init; }

    /// <summary>URL of the next request: AP's next page, or dpa's queue. Null for a plain list.</summary>
    public string? Next { get; init; }

    /// <summary>Items that are tried again, in that order.</summary>
    public IReadOnlyList<AgencyRetry> Retries { get; init; } = [];

    /// <summary>Keys of the latest versions whose text was downloaded. AP limits the number of downloads.</summary>
    public IReadOnlyList<string> Downloaded { get; init; } = [];

    /// <summary>The URL at which a source continues; null if it starts at its own.</summary>
    public static Uri? FindNext(FeedSource source) =>
        source.State.Agency is { Next: { } next } state && state.Address == source.Address ? new Uri(next) : null;
}
