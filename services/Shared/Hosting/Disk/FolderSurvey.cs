using System.Diagnostics;
using System.IO.Enumeration;
using Broadsheet.Hosting.Jobs;

namespace Broadsheet.Hosting.Disk;

/// <summary>Measures the files and folders of the data folder for the <see cref="DiskForecast"/>.</summary>
public sealed class FolderSurvey(DataFolder data, DiskForecast forecast) : Job(new("disk-usage", Interval))
{
    // Millions of pictures take minutes.
    private const int PausePerWork = 200;

    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);
    private static readonly EnumerationOptions WithoutLinks = new()
    {
        RecurseSubdirectories = true,
        AttributesToSkip = FileAttributes.ReparsePoint,
    };

    /// <inheritdoc />
    public override async Task RunAsync(CancellationToken stopping)
    {
        var started = Stopwatch.GetTimestamp();
        forecast.Record(await Task.Run(() => Measure(stopping), stopping));
        NextPause = Interval + Stopwatch.GetElapsedTime(started) * PausePerWork;
    }

    private Dictionary<string, long> Measure(CancellationToken cancellation)
    {
        var sizes = new Dictionary<string, long>();
        foreach (var file in new FileSystemEnumerable<KeyValuePair<string, long>>(data.Root, Describe, WithoutLinks))
        {
            cancellation.ThrowIfCancellationRequested();
            sizes[file.Key] = sizes.GetValueOrDefault(file.Key) + file.Value;
        }
        return sizes;
    }

    // The log of a database counts as a part of it.
    private KeyValuePair<string, long> Describe(ref FileSystemEntry entry)
    {
        var part = Path.GetRelativePath(data.Root, entry.ToFullPath()).Split(Path.DirectorySeparatorChar)[0];
        return new(part.Replace(".db-wal", ".db").Replace(".db-shm", ".db"), entry.IsDirectory ? 0 : entry.Length);
    }
}
