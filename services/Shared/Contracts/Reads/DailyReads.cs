namespace Broadsheet.Contracts;

/// <summary>The requests for articles that one gateway has answered on one day, so far.</summary>
public sealed record DailyReads
{
    /// <summary>The most articles that are named for a day.</summary>
    public const int MaxArticles = 1_000;

    /// <summary>The day in the publication's time zone.</summary>
    public required DateOnly Day { get; init; }

    /// <summary>Requests for all articles. It only grows, so it also tells the later of two reports.</summary>
    public required long Total { get; init; }

    /// <summary>Requests by the article's id, for the articles with the most.</summary>
    public required IReadOnlyDictionary<string, long> Requests { get; init; }

    /// <summary>The referring sites and campaigns; null in the reports of release 0.3.</summary>
    public VisitCounts? Visits { get; init; }

    /// <summary>The figures of sponsors; null if there are none.</summary>
    public IReadOnlyList<SponsorCount>? Sponsors { get; init; }
}
