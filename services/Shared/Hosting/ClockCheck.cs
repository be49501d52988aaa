using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;

namespace Broadsheet.Hosting;

/// <summary>Looks every minute for a stored time in the future, and warns that the clock has jumped.</summary>
/// <param name="name">Name of the job.</param>
/// <param name="act">The words before the time in the warning, such as "An article was stored".</param>
/// <param name="time">The clock.</param>
public abstract class ClockCheck(string name, string act, TimeProvider time)
    : Job(new(name, TimeSpan.FromMinutes(1)) { IsMonitor = true })
{
    // The clock may have been years ahead.
    private static readonly TimeSpan LongestWarning = TimeSpan.FromDays(1);

    private DateTimeOffset latest;
    private DateTimeOffset noticed;

    /// <summary>The warning for the health check, or null.</summary>
    public string? Warning { get; private set; }

    public sealed override async Task RunAsync(CancellationToken stopping)
    {
        var found = await CheckAsync(time.Now(), stopping);
        var now = time.Now();
        if (found > latest && StoredTimes.IsAhead(found, now))
        {
            latest = found.Value;
            noticed = now;
        }
        Warning =
            latest > now && now - noticed < LongestWarning
                ? $"{act} at {latest:u}, which is in the future. The clock was ahead, or is behind now. "
                    + "Check the server's time synchronisation."
                : null;
    }

    /// <summary>Returns the latest stored time, and repairs what would wait for it.</summary>
    protected abstract Task<DateTimeOffset?> CheckAsync(DateTimeOffset now, CancellationToken stopping);
}
