using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Diagnosis;

/// <summary>Says what uses the site's disk, and how long the rest will last.</summary>
internal static class DiskReport
{
    public const string Remedy = $"Make room or enlarge the disk. See {ManualUrl.FullDisk}";

    private const int NoticeDays = 7;
    private const int MaxParts = 5;
    private const long BytesToStart = 1_000_000;

    public static IEnumerable<Trouble> FindTroubles(SiteFacts facts)
    {
        if (facts is { ConnectionError: not null, LocalFreeBytes: < BytesToStart })
            yield return new("The disk of the data folder is full.", Remedy);
        if (ListDisks(facts).Min(CountDaysLeft) is <= NoticeDays and var days)
            yield return new($"The disk will be full in about {Output.Count(days, "day")}.", Remedy);
    }

    /// <summary>One line for each disk.</summary>
    public static IEnumerable<string> Describe(SiteFacts facts) =>
        ListDisks(facts)
            .Select(disk =>
                $"Disk: {FormatSize(disk.FreeBytes)} of {FormatSize(disk.TotalBytes)} free, {DescribeTrend(disk)}. "
                + $"Used by: {string.Join(", ", ListParts(disk))}."
            );

    // Each service reports its own database, and they usually share a disk.
    private static IEnumerable<DiskUsage> ListDisks(SiteFacts facts) =>
        (facts.Status?.Processes ?? [])
            .Select(process => process.Disk)
            .OfType<DiskUsage>()
            .GroupBy(disk => disk.TotalBytes)
            .Select(same => new DiskUsage(
                same.Min(disk => disk.FreeBytes),
                same.Key,
                same.SelectMany(disk => disk.Parts).DistinctBy(part => part.Key).ToDictionary(),
                same.Max(disk => disk.BytesPerDay)
            ));

    private static long? CountDaysLeft(DiskUsage disk) =>
        disk.BytesPerDay is > 0 and var growth ? Math.Max(1, disk.FreeBytes / growth) : null;

    private static string DescribeTrend(DiskUsage disk)
    {
        if (disk.BytesPerDay is not { } growth)
            return "with a forecast after the first day";
        return CountDaysLeft(disk) is { } days
            ? $"enough for about {Output.Count(days, "day")} at {FormatSize(growth)} a day"
            : "and not shrinking";
    }

    private static IEnumerable<string> ListParts(DiskUsage disk)
    {
        var largest = disk.Parts.OrderByDescending(part => part.Value).Take(MaxParts).ToList();
        var rest = Math.Max(0, disk.TotalBytes - disk.FreeBytes - largest.Sum(part => part.Value));
        return largest
            .Select(part => $"{part.Key} {FormatSize(part.Value)}")
            .Append($"everything else {FormatSize(rest)}");
    }

    private static string FormatSize(long bytes) =>
        bytes < 1_000_000_000
            ? string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e6:0.#} MB")
            : string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e9:0.#} GB");
}
