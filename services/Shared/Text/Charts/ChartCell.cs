namespace Broadsheet.Text.Charts;

/// <summary>A cell of a chart's table.</summary>
/// <param name="Row">Index of its row in the table, from 0.</param>
/// <param name="Index">Its place among the cells of that row, from 0.</param>
/// <param name="Text">Its words, without references to notes.</param>
public sealed record ChartCell(int Row, int Index, string Text)
{
    /// <summary>Its number; null for a gap, and for a heading.</summary>
    public double? Value { get; init; }

    /// <summary>In a heading: the colour of its row or series, as <c>#rrggbb</c>; null for the usual one.</summary>
    public string? Colour { get; init; }

    /// <summary>In a heading: whether an editor has left its row or series out of the chart.</summary>
    public bool IsOmitted { get; init; }

    internal bool IsMerged { get; init; }
}
