using System.Diagnostics;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;

namespace Broadsheet.Storage.Media;

/// <summary>Looks for lost media daily, and more often while there are some, so that a repair shows soon.</summary>
internal sealed partial class LostMediaCheck(LostMediaFinder finder, ILogger<LostMediaCheck> logger)
    : Job(new("media-check", Interval) { FirstPause = ShortPause })
{
    private const int MaxLoggedIds = 20;

    // Keeps the check of a large archive to a small share of the machine.
    private const int PausePerWork = 50;

    private static readonly TimeSpan Interval = TimeSpan.FromDays(1);
    private static readonly TimeSpan ShortPause = TimeSpan.FromMinutes(5);

    private int count;

    public string? Warning => count == 0 ? null : $"Pictures, recordings or documents are missing: {count}.";

    public override async Task RunAsync(CancellationToken stopping)
    {
        var started = Stopwatch.GetTimestamp();
        var lost = await finder.ListAsync(stopping).ToListAsync(stopping);
        if (lost.Count > 0 && lost.Count != count)
            Log.Lost(logger, lost.Count, string.Join(", ", lost.Take(MaxLoggedIds)));
        count = lost.Count;
        NextPause = (count == 0 ? Interval : ShortPause) + Stopwatch.GetElapsedTime(started) * PausePerWork;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Error,
            Message = "{Count} media files are missing, among them {Ids}. See " + ManualUrl.LostData
        )]
        public static partial void Lost(ILogger logger, int count, string ids);
    }
}
