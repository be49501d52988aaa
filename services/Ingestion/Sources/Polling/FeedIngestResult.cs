using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>Result of reading a source's items.</summary>
internal sealed record FeedIngestResult
{
    public int Items { get; init; }

    /// <summary>Number of new or changed articles.</summary>
    public int Accepted { get; init; }

    /// <summary>Number of the accepted articles that wait for review.</summary>
    public int Review { get; init; }

    /// <summary>Number of new articles.</summary>
    public int NewItems { get; init; }

    /// <summary>Whether all items were read. Otherwise the next poll reads the rest.</summary>
    public bool IsComplete { get; init; } = true;

    /// <summary>The first document that took too long to be read; null if none did.</summary>
    public Problem? Overrun { get; init; }

    public IReadOnlyList<DateTimeOffset> Dates { get; init; } = [];

    /// <summary>Items left out, each with its reason.</summary>
    public IReadOnlyList<string> Dropped { get; init; } = [];

    /// <summary>Items to recognise at the next poll; null if nothing was read.</summary>
    public IReadOnlyList<KnownItem>? KnownItems { get; init; }

    public IReadOnlyList<RecentArticle> Latest { get; init; } = [];
}
