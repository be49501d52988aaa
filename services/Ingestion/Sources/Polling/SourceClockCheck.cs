using Broadsheet.Fetching;
using Broadsheet.Hosting;
using Broadsheet.Ingestion.Intake;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>Makes the sources due whose next poll was planned while the clock was ahead.</summary>
internal sealed class SourceClockCheck(
    ISourceStore sources,
    HostThrottle hosts,
    IOptions<IngestionOptions> options,
    TimeProvider time
) : ClockCheck("source-clock", "A source was polled", time)
{
    protected override async Task<DateTimeOffset?> CheckAsync(DateTimeOffset now, CancellationToken stopping)
    {
        var all = await sources.ListAsync(stopping);
        foreach (var source in all)
        {
            if (StoredTimes.IsAhead(source.State.LastPoll, now))
                await sources.SetStateAsync(source.Id, source.State with { NextPoll = now, LastPoll = now }, stopping);
            else if (
                Schedule.WaitsTooLong(source, options.Value, now) && hosts.FindPauseEnd(new(source.Address)) is null
            )
                await sources.SetStateAsync(source.Id, source.State with { NextPoll = now }, stopping);
        }
        return all.Max(source => source.State.LastPoll);
    }
}
