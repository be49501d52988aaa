namespace Broadsheet.Contracts;

/// <summary>
/// The requests for articles that a gateway has answered in the last 24 hours. Each gateway repeats its whole state, so
/// a lost event does no harm. It holds nothing about readers.
/// </summary>
[SentBy("Gateway")]
public sealed record ArticlesRead
{
    /// <summary>Name of the gateway's process, drawn at its start.</summary>
    public required string Gateway { get; init; }

    /// <summary>Requests by the article's id, for the articles with the most.</summary>
    public required IReadOnlyDictionary<string, int> Requests { get; init; }

    /// <summary>Time of the count.</summary>
    public required DateTimeOffset CountedAt { get; init; }

    /// <summary>The counts of today and of yesterday; null from a gateway of an earlier release.</summary>
    public IReadOnlyList<DailyReads>? Days { get; init; }
}
