namespace Broadsheet.Text.Charts;

/// <summary>A row that a chart draws.</summary>
/// <param name="Label">Its first cell.</param>
/// <param name="Cells">One cell for each series.</param>
public sealed record ChartRow(ChartCell Label, IReadOnlyList<ChartCell> Cells);
