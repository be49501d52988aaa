using Broadsheet.Audience.Account;
using Broadsheet.Audience.Feedback;
using Broadsheet.Audience.Push;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>Counts readers and messages.</summary>
internal sealed class Statistics(
    DocumentCollection<Reader> readers,
    DocumentCollection<Device> devices,
    DocumentCollection<Marker> markers,
    SendingStore sendings,
    RestoreHold hold,
    Mailer mailer,
    IOptions<SiteOptions> site,
    TimeProvider time
) : TotalsJob<ReaderTotals>("reader-totals", markers, time)
{
    private const int ChartDays = 30;

    private readonly DocumentCollection<Marker> markers = markers;
    private readonly TimeProvider time = time;

    protected override long Writes => readers.Writes + devices.Writes;

    protected override string Scope => string.Join(' ', site.Value.Newsletters.Select(newsletter => newsletter.Id));

    public async Task<AudienceOverview> ReadOverviewAsync(bool hasCharts, CancellationToken cancellation)
    {
        var totals = await ReadAsync(cancellation);
        var subscribers = site.Value.Newsletters.ToDictionary(
            newsletter => newsletter.Id,
            newsletter => totals.Subscribers.GetValueOrDefault(newsletter.Id)
        );
        var confirmation = await markers.FindAsync(SesReports.ConfirmationId, cancellation);
        return new(subscribers, totals.Devices, mailer.Relay is not null)
        {
            IsOnHold = await hold.IsOnAsync(cancellation),
            ConfirmationFailure = (await markers.FindAsync(ConfirmationMailer.FailureId, cancellation))?.Value,
            Joined = hasCharts ? totals.Joined : [],
            Left = hasCharts ? totals.Left : [],
            WebhookConfirmationUrl =
                confirmation?.Time > time.Now() - SesReports.ConfirmationLifetime ? confirmation.Value : null,
            Sent = hasCharts ? await CountAcceptedAsync(cancellation) : [],
        };
    }

    public async Task<SentCount> CountSentAsync(string articleId, CancellationToken cancellation)
    {
        var total = new SentCount(0, 0);
        foreach (var sending in await sendings.ListWithStoryAsync(articleId, cancellation))
        {
            var count = await sendings.CountReachedAsync(sending, articleId, cancellation);
            total = sending.IsPush
                ? total with
                {
                    Notifications = total.Notifications + count,
                }
                : total with
                {
                    Mails = total.Mails + count,
                };
        }
        return total;
    }

    protected override async Task<(ReaderTotals Totals, long Records)> CountAsync(
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var subscribers = new Dictionary<string, long>();
        foreach (var newsletter in site.Value.Newsletters)
            subscribers[newsletter.Id] = await readers.CountAsync(
                Reader.SelectSubscribers(newsletter.Id),
                cancellation
            );
        var deviceCount = await devices.CountAsync(new() { IsScan = true }, cancellation);
        var joined = await CountByDayAsync(CountJoinedAsync);
        var readerCount = await readers.CountAsync(new() { IsScan = true }, cancellation);
        var left = await CountByDayAsync(
            (from, to) => readers.CountAsync(new(Reader.ByLeft.AtLeast(from), Reader.ByLeft.LessThan(to)), cancellation)
        );
        return (new(subscribers, deviceCount, joined) { Left = left }, readerCount + deviceCount);

        // A subscriber without that time has come with the record, as from a backup of an earlier release.
        async Task<long> CountJoinedAsync(DateTimeOffset from, DateTimeOffset to)
        {
            var dated = new DocumentQuery<Reader>(Reader.BySubscribed.AtLeast(from), Reader.BySubscribed.LessThan(to));
            var undated = Reader
                .SelectSubscribers(null)
                .And(Reader.ByJoined.AtLeast(from), Reader.ByJoined.LessThan(to), Reader.BySubscribed.Is(null));
            return await readers.CountAsync(dated, cancellation) + await readers.CountAsync(undated, cancellation);
        }
    }

    private async Task<List<DayReadCount>> CountAcceptedAsync(CancellationToken cancellation)
    {
        // One more day covers any time zone.
        var isRecent = Sending.ByDue.AtLeast(time.Now().AddDays(-ChartDays - 1));
        var reports = await sendings.ReportAllAsync(
            await sendings.ListAsync(false, int.MaxValue, cancellation, isRecent)
        );
        return await CountByDayAsync(
            (from, to) =>
                Task.FromResult(reports.Where(one => one.Due >= from && one.Due < to).Sum(one => one.Counts.Accepted))
        );
    }

    private async Task<List<DayReadCount>> CountByDayAsync(Func<DateTimeOffset, DateTimeOffset, Task<long>> count)
    {
        var zone = site.Value.FindZone();
        var (today, days) = (TimeZoneInfo.ConvertTime(time.Now(), zone).Date, new List<DayReadCount>());
        for (var day = today.AddDays(1 - ChartDays); day <= today; day = day.AddDays(1))
            days.Add(new(DateOnly.FromDateTime(day), await count(Begin(day), Begin(day.AddDays(1)))));
        return days;

        DateTimeOffset Begin(DateTime day) => new(day, zone.GetUtcOffset(day));
    }
}
