namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>Result of one poll.</summary>
internal sealed record PollResult
{
    /// <summary>The source says that nothing has changed (304).</summary>
    public bool Unchanged { get; init; }

    /// <summary>Number of items in the feed.</summary>
    public int Items { get; init; }

    /// <summary>Number of accepted items: new and changed ones.</summary>
    public int Accepted { get; init; }

    /// <summary>Number of the accepted items that are not published, because they wait for review.</summary>
    public int Review { get; init; }

    /// <summary>Items left out, each with its reason; not more than 50.</summary>
    public IReadOnlyList<string> Dropped { get; init; } = [];

    /// <summary>The failure and what to do about it; absent if there was none.</summary>
    public string? Error { get; init; }
}
