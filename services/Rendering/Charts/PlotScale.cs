using System.Globalization;

namespace Broadsheet.Rendering.Charts;

/// <summary>Places the values from <paramref name="Low"/> to <paramref name="High"/> on a length of 100.</summary>
internal readonly record struct PlotScale(double Low, double High)
{
    public string Place(double value) => Format(High > Low ? (value - Low) / (High - Low) * 100 : 0);

    public string Measure(double length) => Place(Low + Math.Abs(length));

    private static string Format(double number) => number.ToString("0.##", CultureInfo.InvariantCulture);
}
