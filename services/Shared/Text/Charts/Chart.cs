namespace Broadsheet.Text.Charts;

/// <summary>The figures of a table as its chart draws them. The first column has the labels, and each other a series.</summary>
public sealed record Chart(ChartKind Kind)
{
    public const int MaxRows = 400;

    /// <summary>The most series that readers can tell apart.</summary>
    public const int MaxSeries = 8;

    /// <summary>The table's caption.</summary>
    public string? Title { get; init; }

    public string? Unit { get; init; }

    public string? Source { get; init; }

    /// <summary>The headings of the drawn columns.</summary>
    public IReadOnlyList<ChartCell> Series { get; init; } = [];

    /// <summary>The drawn rows; empty if the table stays a table.</summary>
    public IReadOnlyList<ChartRow> Rows { get; init; } = [];

    /// <summary>The cells that can give a series or a row its colour, or leave it out.</summary>
    public IReadOnlyList<ChartCell> Headings { get; init; } = [];

    public IReadOnlyList<ChartDoubt> Doubts { get; init; } = [];
}
