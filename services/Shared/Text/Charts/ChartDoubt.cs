namespace Broadsheet.Text.Charts;

/// <summary>A part of a table that its chart does not draw.</summary>
/// <param name="Kind">The reason.</param>
/// <param name="Cell">The cell or the heading; null if the whole table stays a table.</param>
/// <param name="Place">The headings of its row and its column.</param>
public sealed record ChartDoubt(ChartDoubtKind Kind, ChartCell? Cell = null, string Place = "");
