namespace Broadsheet.Clients.Audience;

/// <summary>The effect of a list of readers. A dry run reports what the import would do.</summary>
public sealed record ReaderImportReport
{
    /// <summary>The most bytes of a list.</summary>
    public const int MaxBytes = 12_000_000;

    /// <summary>Addresses that get the newsletter from now on.</summary>
    public int Added { get; init; }

    /// <summary>Addresses that got it already.</summary>
    public int Unchanged { get; init; }

    /// <summary>Addresses that stay out, because the file or the site knows that they have left.</summary>
    public int OptedOut { get; init; }

    /// <summary>Addresses that were not reached in the time of one request. Importing again goes on.</summary>
    public int Remaining { get; init; }

    /// <summary>The columns from which consent was read.</summary>
    public IReadOnlyList<string> ConsentColumns { get; init; } = [];

    /// <summary>One sentence for each row that was left out as unreadable.</summary>
    public IReadOnlyList<string> Rejected { get; init; } = [];

    /// <summary>Addresses that got the newsletter until now, and lose it.</summary>
    public int Removed { get; init; }

    /// <summary>Addresses that stay out because they are suppressed.</summary>
    public int Suppressed { get; init; }

    /// <summary>Addresses for which the file has neither a yes nor a no.</summary>
    public int Unconfirmed { get; init; }

    /// <summary>Addresses whose opt-out in the file gives way to a yes that the site has.</summary>
    public IReadOnlyList<string> Overruled { get; init; } = [];

    /// <summary>The times that are unreadable, ambiguous or in the future. Their rows count as undated.</summary>
    public int UnclearTimes { get; init; }

    /// <summary>Null if nobody has stated it.</summary>
    public RowStatus? FileStatus { get; init; }

    /// <summary>Whether some rows say nothing about consent, so that the file needs a status.</summary>
    public bool NeedsFileStatus { get; init; }

    public IReadOnlyList<ListColumn> Columns { get; init; } = [];

    /// <summary>The columns that may record consent, and for which nobody has chosen a role.</summary>
    public IReadOnlyList<string> DoubtfulColumns { get; init; } = [];

    /// <summary>Whether a choice is missing. Nothing is imported or counted then.</summary>
    public bool HasQuestions() => NeedsFileStatus || DoubtfulColumns.Count > 0;
}
