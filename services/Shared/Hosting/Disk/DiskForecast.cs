using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Disk;

/// <summary>
/// Tells how fast the disk fills, from its used space on each of the last days. That includes backups and logs on the
/// same disk. The readings outlast a restart in the file <c>disk-history.json</c>, if there is a data folder.
/// </summary>
public sealed class DiskForecast(DiskSpaceMonitor disk, DataFolder data, TimeProvider time)
{
    private const int MaxReadings = 8;

    private Reading[]? readings;
    private IReadOnlyDictionary<string, long> parts = new Dictionary<string, long>();

    private string FilePath => Path.Combine(data.Root, "disk-history.json");

    /// <summary>The current state; null if the disk cannot be measured.</summary>
    public DiskUsage? ReadUsage() =>
        disk.MeasureStore() is { } space ? new(space.Free, space.Total, parts, EstimateGrowth(readings ?? [])) : null;

    /// <summary>Notes the sizes of the site's data, and takes the day's reading if it is due.</summary>
    public void Record(IReadOnlyDictionary<string, long> sizes)
    {
        parts = sizes;
        var now = time.GetUtcNow();
        readings = [.. (readings ?? Load()).Where(reading => reading.Time <= now)];
        var isDue = readings is [] || now - readings[^1].Time >= TimeSpan.FromDays(1);
        if (!isDue || disk.MeasureStore() is not { } space)
            return;
        readings = [.. readings.TakeLast(MaxReadings - 1), new(now, space.Total - space.Free)];
        try
        {
            File.WriteAllText(FilePath, JsonSerializer.Serialize(readings));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The readings in memory serve until the next start.
        }
    }

    // The median, so that one import or one cleanup does not pass for a trend.
    private static long? EstimateGrowth(Reading[] days)
    {
        var rates = days.Zip(days.Skip(1), (from, to) =>
                (to.UsedBytes - from.UsedBytes) / (to.Time - from.Time).TotalDays
            )
            .Order()
            .ToList();
        return rates is [] ? null : (long)rates[rates.Count / 2];
    }

    private Reading[] Load()
    {
        try
        {
            return JsonSerializer.Deserialize<Reading[]>(File.ReadAllText(FilePath)) ?? [];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            return [];
        }
    }

    private sealed record Reading(DateTimeOffset Time, long UsedBytes);
}
