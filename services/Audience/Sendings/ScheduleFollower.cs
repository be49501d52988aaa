using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Sendings;

/// <summary>
/// Moves and cancels waiting mail with its article. It asks Storage, so it sees a change that came by any route, and
/// no event can be lost.
/// </summary>
internal sealed class ScheduleFollower(
    DocumentCollection<Sending> sendings,
    TimelineClient timelines,
    IOptions<SiteOptions> site,
    TimeProvider time
) : Job(new("mail-schedules", TimeSpan.FromSeconds(30)) { IsPolling = true, IsRoutine = true })
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    private static readonly DocumentQuery<Sending> Open = new(
        Sending.ByState.In([SendingState.Active, SendingState.Paused]),
        Sending.ByIsBegun.Is(false)
    );

    private readonly DueWatch<Sending> watch = new(sendings, _ => Open, time, () => site.Value.Newsletters.Count > 0);

    public override async Task RunAsync(CancellationToken stopping) =>
        await TryFollowAsync(await sendings.ListAsync(Open, stopping), stopping);

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    /// <summary>The sending if its next step may be taken now. Otherwise it is postponed or has ended.</summary>
    public async Task<Sending?> FindReadyAsync(Sending due, CancellationToken cancellation)
    {
        if (!MailSchedule.IsWaiting(due))
            return due;
        var isKnown = await TryFollowAsync([due], cancellation);
        var now = time.Now();
        var stored = await sendings.ChangeAsync(due.Id, Postpone, cancellation);
        return stored is { State: SendingState.Active } && stored.NotBefore <= now ? stored : null;

        Sending Postpone(Sending sending)
        {
            var isReady = (isKnown && sending.PlanId is null) || sending.IsImmediate;
            if (isReady || sending.State != SendingState.Active || sending.NotBefore > now)
                return sending;
            return sending with
            {
                NotBefore = now + Pause,
                Notice = sending.Due <= now ? SendingNotice.AwaitingArticle : null,
            };
        }
    }

    /// <summary>False if Storage does not respond.</summary>
    public async Task<bool> TryFollowAsync(IEnumerable<Sending> listed, CancellationToken cancellation)
    {
        var waiting = listed.Where(MailSchedule.IsWaiting).ToLookup(sending => sending.Articles);
        var found = await timelines
            .ListAsync(waiting.Select(same => same.Key), cancellation)
            .OrNullIfUnavailableAsync();
        if (found is null)
            return false;
        foreach (var article in found)
        foreach (var seen in waiting[article.Id].Where(one => MailSchedule.Follow(one, article, time.Now()) != one))
            // An order that came meanwhile is newer than this timeline.
            await sendings.ChangeAsync(
                seen.Id,
                known =>
                    known.Moved == seen.Moved && known.PlanId == seen.PlanId
                        ? MailSchedule.Follow(known, article, time.Now())
                        : known,
                cancellation
            );
        return true;
    }
}
