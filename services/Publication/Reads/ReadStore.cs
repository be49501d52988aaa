using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Reads;

/// <summary>Stores the reads of the last <see cref="KeptDays"/> days, one record a day.</summary>
internal sealed class ReadStore(DocumentCollection<ReadDay> days, IOptions<SiteOptions> site, TimeProvider time)
{
    public const int KeptDays = 400;

    // A gateway reports a day until the next one has ended.
    private const int OpenDays = 3;

    public DateOnly Today =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time.GetUtcNow(), site.Value.FindZone()).DateTime);

    public async Task RecordAsync(
        string gateway,
        DailyReads reads,
        CancellationToken cancellation,
        DateTimeOffset? countedAt = null
    )
    {
        var (id, share) = (
            ReadDay.GetId(reads.Day),
            new ReadShare(gateway, reads.Total, reads.Requests.ToDictionary())
            {
                Visits = reads.Visits,
                Sponsors = reads.Sponsors,
            }
        );
        await days.UpsertAsync(id, known => (known ?? new() { Id = id }).Apply(share, countedAt), cancellation);
        // Days end by the reports' dates, because after an outage the queue still has reports of past days.
        var reached = reads.Day < Today ? reads.Day : Today;
        var ended = await days.ListAsync(
            new(ReadDay.ByIsClosed.Is(false), Before(reached.AddDays(-OpenDays))),
            cancellation
        );
        if (ended.Count > 0)
            await days.RemoveAsync(Before(reached.AddDays(-KeptDays)), cancellation);
        foreach (var day in ended)
            await days.ChangeAsync(day.Id, known => known.Close(), cancellation);
    }

    /// <summary>The days that had reads, from the first to the last inclusive.</summary>
    public Task<IReadOnlyList<ReadDay>> ListAsync(DateOnly first, DateOnly last, CancellationToken cancellation) =>
        days.ListAsync(
            new(ReadDay.ById.AtLeast(ReadDay.GetId(first)), ReadDay.ById.AtMost(ReadDay.GetId(last))),
            cancellation
        );

    /// <summary>The counts of each of the last 60 minutes that had any.</summary>
    public async Task<List<ReadShare>> ListLastHourAsync(CancellationToken cancellation)
    {
        var start = time.GetUtcNow() - ReadMinute.KeptTime;
        var minutes = (await ListAsync(Today.AddDays(-1), Today, cancellation)).SelectMany(day => day.Minutes);
        return [.. minutes.Where(minute => minute.Start > start).Select(minute => minute.Counts)];
    }

    private static DocumentCondition<ReadDay> Before(DateOnly day) => ReadDay.ById.LessThan(ReadDay.GetId(day));
}
