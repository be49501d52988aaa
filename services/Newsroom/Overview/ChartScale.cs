using System.Globalization;

namespace Broadsheet.Newsroom.Overview;

/// <summary>The arithmetic of the charts.</summary>
internal static class ChartScale
{
    private static readonly int[] Steps = [2, 4, 6, 8, 10];

    /// <summary>The end of an axis: a round number that is at least the largest value and has a whole half.</summary>
    public static long FindTop(long largest)
    {
        var unit = 1L;
        while (unit * 10 < largest)
            unit *= 10;
        return unit * Steps.First(step => step * unit >= largest);
    }

    public static string ToPercent(double share) => share.ToString("0.###%", CultureInfo.InvariantCulture);
}
