using Broadsheet.Text.Charts;

namespace Broadsheet.Rendering.Charts;

/// <summary>The variables of <c>chart-bars.liquid</c>. Bars lie on their side and begin at zero.</summary>
internal sealed class BarPlot
{
    private readonly Chart chart;
    private readonly PlotScale scale;

    public BarPlot(Chart chart)
    {
        this.chart = chart;
        IsGrouped = chart.Series.Count > 1;
        IsStacked = IsGrouped && chart.Kind == ChartKind.Stacked;
        var ends = chart.Rows.SelectMany(ListEnds).Append(0).ToList();
        scale = new(ends.Min(), ends.Max());
        Zero = scale.Place(0);
        Rows = [.. chart.Rows.Select(row => new BarRow(row.Label.Text, ListBars(row)))];
    }

    public bool IsGrouped { get; }

    public bool IsStacked { get; }

    public string Zero { get; }

    public IReadOnlyList<BarRow> Rows { get; }

    private IEnumerable<double> ListEnds(ChartRow row)
    {
        var values = row.Cells.Select(cell => cell.Value).OfType<double>().ToList();
        return IsStacked ? [values.Where(value => value < 0).Sum(), values.Where(value => value > 0).Sum()] : values;
    }

    private List<Bar> ListBars(ChartRow row)
    {
        var bars = new List<Bar>();
        var below = 0.0;
        var above = 0.0;
        foreach (var (index, cell) in row.Cells.Index())
        {
            var series = chart.Series[index];
            var colour = IsGrouped ? series.Colour ?? row.Label.Colour : row.Label.Colour ?? series.Colour;
            var value = cell.Value ?? 0;
            var start = value < 0 ? below + value : above;
            if (IsStacked && value < 0)
                below += value;
            else if (IsStacked)
                above += value;
            bars.Add(
                new(series.Text, index + 1, colour, cell.Text)
                {
                    Start = cell.Value is null ? null : scale.Place(start),
                    Length = scale.Measure(value),
                    End = scale.Place(start + Math.Abs(value)),
                }
            );
        }
        return bars;
    }

    internal sealed record BarRow(string Label, IReadOnlyList<Bar> Bars);

    /// <summary>A gap has no start, and shows only its cell's text.</summary>
    internal sealed record Bar(string Series, int Number, string? Colour, string Text)
    {
        public required string? Start { get; init; }

        public required string Length { get; init; }

        public required string End { get; init; }
    }
}
