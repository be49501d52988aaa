namespace Broadsheet.Content.Pictures;

/// <summary>The most frequent colour of a picture. The page shows it while the picture loads.</summary>
public static class DominantColour
{
    /// <summary>
    /// Sorts pixels (three bytes each) into 64 groups of similar colours. Returns the mean of the largest group as
    /// <c>#rrggbb</c>.
    /// </summary>
    public static string Calculate(ReadOnlySpan<byte> pixels)
    {
        Span<int> counts = stackalloc int[64];
        Span<int> sums = stackalloc int[64 * 3];
        for (var at = 0; at + 2 < pixels.Length; at += 3)
        {
            var box = (pixels[at] >> 6) << 4 | (pixels[at + 1] >> 6) << 2 | pixels[at + 2] >> 6;
            counts[box]++;
            for (var band = 0; band < 3; band++)
                sums[box * 3 + band] += pixels[at + band];
        }
        var fullest = 0;
        for (var box = 1; box < counts.Length; box++)
            if (counts[box] > counts[fullest])
                fullest = box;
        var count = Math.Max(1, counts[fullest]);
        return $"#{sums[fullest * 3] / count:x2}{sums[fullest * 3 + 1] / count:x2}{sums[fullest * 3 + 2] / count:x2}";
    }
}
