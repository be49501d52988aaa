using System.Globalization;
using System.Text;
using Broadsheet.Rendering.Layout;
using Broadsheet.Text.Charts;

namespace Broadsheet.Rendering.Charts;

/// <summary>The variables of <c>chart-lines.liquid</c>. Rows stand at equal distances, and a gap breaks a line.</summary>
internal sealed class LinePlot
{
    private const int WantedSteps = 4;
    private const int MostDots = 30;

    private static readonly double[] RoundSteps = [1, 2, 5, 10];

    private readonly Chart chart;
    private readonly PlotScale across;
    private readonly PlotScale up;

    public LinePlot(Chart chart, CultureInfo culture, UiStrings strings)
    {
        this.chart = chart;
        var values = chart.Rows.SelectMany(row => row.Cells).Select(cell => cell.Value).OfType<double>().ToList();
        if (values.Min() == values.Max())
            values.Add(values[0] == 0 ? 1 : 0);
        var step = ChooseStep(values.Max() - values.Min());
        var first = Math.Floor(values.Min() / step);
        var count = (int)(Math.Ceiling(values.Max() / step) - first);
        up = new(first * step, (first + count) * step);
        var last = chart.Rows.Count - 1;
        across = last == 0 ? new(-1, 1) : new(0, last);
        var format = "N" + Math.Max(0, -(int)Math.Floor(Math.Log10(step)));
        Ticks =
        [
            .. Enumerable
                .Range(0, count + 1)
                .Select(index => (first + count - index) * step)
                .Select(value => new Tick(FormatNumber(value, format, culture, strings), up.Place(value), value == 0)),
        ];
        // Labels stand at equal distances too, so their rows must.
        var parts = ((int[])[3, 2, 1]).First(number => last % number == 0);
        Labels = [.. Enumerable.Range(0, parts + 1).Select(part => part * last / parts).Distinct().Select(GetLabel)];
        Lines = [.. chart.Series.Select(CreateLine)];
    }

    /// <summary>The values of the axis, the highest first.</summary>
    public IReadOnlyList<Tick> Ticks { get; }

    public IReadOnlyList<string> Labels { get; }

    public IReadOnlyList<Line> Lines { get; }

    private static double ChooseStep(double range)
    {
        var rough = range / WantedSteps;
        var power = Math.Pow(10, Math.Floor(Math.Log10(rough)));
        return power * RoundSteps.FirstOrDefault(step => step * power >= rough, RoundSteps[^1]);
    }

    // The culture's own minus sign may bring marks of direction, and its separators those of other digits.
    private static string FormatNumber(double value, string format, CultureInfo culture, UiStrings strings)
    {
        var isWestern = strings.Digits[0] == '0' && culture.NumberFormat.NumberDecimalSeparator is not ("." or ",");
        var digits = Math.Abs(value).ToString(format, isWestern ? CultureInfo.InvariantCulture : culture);
        return (value < 0 ? "−" : "") + strings.FormatNumber(digits);
    }

    private string GetLabel(int row) => chart.Rows[row].Label.Text;

    private Line CreateLine(ChartCell series, int column)
    {
        var path = new StringBuilder();
        var dots = new StringBuilder();
        for (var row = 0; row < chart.Rows.Count; row++)
        {
            if (FindValue(row) is not { } value)
                continue;
            var point = $"{across.Place(row)} {up.Place(value)}";
            var isStart = FindValue(row - 1) is null;
            path.Append(isStart ? 'M' : 'L').Append(point);
            // A value between two gaps has no line to show it.
            if (chart.Rows.Count <= MostDots || (isStart && FindValue(row + 1) is null))
                dots.Append('M').Append(point).Append("h0");
        }
        return new(series.Text, column + 1, series.Colour, path.ToString(), dots.ToString());

        double? FindValue(int row) => chart.Rows.ElementAtOrDefault(row)?.Cells[column].Value;
    }

    internal sealed record Tick(string Text, string Place, bool IsZero);

    internal sealed record Line(string Series, int Number, string? Colour, string Path, string Dots);
}
