using Broadsheet.Audience.Push;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>Carries out the editors' orders.</summary>
internal sealed class SendingDesk(
    DocumentCollection<Sending> sendings,
    DocumentCollection<Recipient> recipients,
    SendingStore store,
    MailChannel channel,
    ScheduleFollower follower,
    FailureDesk failures,
    BounceRecorder bounces,
    MailDispatcher mail,
    PushDispatcher push,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public static Problem UnknownNewsletter { get; } =
        new("There is no such newsletter.", StatusCodes.Status404NotFound);

    public async Task<SendingReport[]> ListAsync(bool isPush, DateTimeOffset? before)
    {
        await follower.RunAsync(default);
        var earlier = Sending.ByDue.LessThan(before ?? DateTimeOffset.MaxValue);
        var found = await store.ListAsync(isPush, AudienceClient.PageSize, default, earlier);
        return [.. await store.ReportAllAsync(found)];
    }

    /// <summary>Reads one page of the sendings of mail, and links to the next.</summary>
    public async Task<Result<SendingReport[]>> ListMailAsync(DateTimeOffset? before, PageQuery page)
    {
        var after = TimePosition.Parse(page.After);
        if (after is null && page.After is not null)
            return Paging.BadCursor;
        await follower.RunAsync(default);
        var found = await store.ListMailAsync(before ?? DateTimeOffset.MaxValue, after, page.Limit + 1);
        if (found.Count > page.Limit)
            page.LinkTo(SendingStore.Locate(found[page.Limit - 1]).ToString());
        return (SendingReport[])[.. await store.ReportAllAsync([.. found.Take(page.Limit)])];
    }

    /// <summary>Mails an article. Until that has begun, a second order only changes its time.</summary>
    public async Task<Result<SendingReport>> SendAsync(SendingOrder order)
    {
        if (site.Value.FindNewsletter(order.Newsletter) is not { } newsletter || order.ArticleId is not { } articleId)
            return UnknownNewsletter;
        var sending = new Sending
        {
            Id = $"article-{articleId}-{newsletter.Id}",
            Kind = MessageKind.Article,
            Newsletter = newsletter.Id,
            Language = site.Value.GetEditionLanguage(newsletter.Language),
            Articles = articleId,
            PlanId = order.PlanId,
            IsImmediate = order.PlanId is null && !(order.Due > time.Now() || order.Embargo > time.Now()),
        }.Activate(order.Due > time.Now() ? order.Due.Value.ToUniversalTime() : time.Now());
        if (order.Embargo?.ToUniversalTime() is { } embargo && embargo > sending.Due)
            sending = sending with { Due = embargo, Moved = embargo };
        var earlier = await store.FindAsync(sending.Id, default);
        if (earlier is not null && HasSavedMail(earlier))
            return await SendSavedAsync(earlier, sending.Due);

        Sending? ordered = null;
        await sendings.UpsertAsync(sending.Id, known => (ordered = Renew(known, sending)) ?? known, default);
        if (ordered is null)
            return new Problem("This newsletter has had this article already.", StatusCodes.Status409Conflict).WithCode(
                "sending.twice"
            );
        if (!ordered.IsImmediate)
            await follower.TryFollowAsync([ordered], default);
        mail.Wake();
        return await store.ReportAsync(ordered);
    }

    public async Task<List<Sending>> ListWaitingAsync(string articleId)
    {
        await follower.TryFollowAsync(await store.ListAboutAsync(articleId, default), default);
        return [.. (await store.ListAboutAsync(articleId, default)).Where(MailSchedule.IsWaiting)];
    }

    public async Task ReplacePlanAsync(string articleId, string plan, string? successor)
    {
        foreach (var sending in await ListWaitingAsync(articleId))
            await sendings.ChangeAsync(sending.Id, Replace, default);
        await follower.RunAsync(default);
        mail.Wake();

        // The follower then moves it to the time of the successor.
        Sending Replace(Sending known) =>
            known.PlanId == plan
                ? known with
                {
                    PlanId = successor,
                    Due = time.Now(),
                    NotBefore = time.Now(),
                    Moved = time.Now(),
                }
                : known;
    }

    public async Task<Result<SendingReport>> ActAsync(string id, SendingAction action)
    {
        if (await store.FindAsync(id, default) is not { } sending)
            return new Problem("There is no such sending.", StatusCodes.Status404NotFound);
        if (action == SendingAction.SendSaved && HasSavedMail(sending))
            return await SendSavedAsync(sending, time.Now());
        if (action == SendingAction.UndoSuppressions)
        {
            await bounces.UndoAsync(id);
            return await store.ReportAsync(sending);
        }
        if (Apply(sending, action) is not null)
        {
            var requeued = await failures.RequeueAsync(id, action);
            if (action == SendingAction.RetryRefused && requeued == 0)
                return new Problem(
                    "No refused mail can be tried again. Suppressed readers must be allowed again first.",
                    StatusCodes.Status409Conflict
                ).WithCode("sending.noRetry");
        }
        Sending? changed = null;
        await sendings.ChangeAsync(id, known => (changed = Apply(known, action)) ?? known, default);
        Wake();
        return changed is null
            ? new Problem(
                "The sending has changed meanwhile. Look at it again.",
                StatusCodes.Status409Conflict
            ).WithCode("outdated")
            : await store.ReportAsync(changed);
    }

    // The records of its recipients let a cancelled sending go on with those who lack the mail.
    private static Sending? Renew(Sending? known, Sending order) =>
        known switch
        {
            null or { IsBegun: false } => order,
            { State: SendingState.Cancelled, Counts: null } => known.Activate(order.Due),
            _ => null,
        };

    private static bool HasSavedMail(Sending sending) =>
        sending is { State: SendingState.Done, IsPurged: false, Counts.Saved: > 0 };

    // The sending goes through the readers again, and skips those who still have a record.
    private async Task<Result<SendingReport>> SendSavedAsync(Sending sending, DateTimeOffset due)
    {
        if (channel.IsSaving)
            return new Problem(
                "This mail was saved as files already. To send it, give Audience a relay with ConnectionStrings__Smtp.",
                StatusCodes.Status409Conflict
            ).WithCode("sending.noRelay");

        await recipients.RemoveAsync(Recipient.SelectSaved(sending.Id), default);
        var stored = await sendings.ChangeAsync(
            sending.Id,
            known =>
                HasSavedMail(known) ? known.Activate(due) with { Due = due, Cursor = "", IsListed = false } : known,
            default
        );
        mail.Wake();
        return await store.ReportAsync(stored!);
    }

    private void Wake()
    {
        mail.Wake();
        push.Wake();
    }

    private Sending? Apply(Sending sending, SendingAction action) =>
        (action, sending.State) switch
        {
            (SendingAction.Pause, SendingState.Active) => sending with
            {
                State = SendingState.Paused,
                Obstacle = null,
                Reason = null,
                Notice = null,
            },
            (SendingAction.Cancel, SendingState.Active or SendingState.Paused) => sending with
            {
                State = SendingState.Cancelled,
                Obstacle = null,
                Reason = null,
                Notice = null,
                Moved = time.Now(),
            },
            (SendingAction.Resume, SendingState.Paused) when sending.Due > time.Now() => sending.Activate(
                sending.Due
            ) with
            {
                NotBefore = sending.NotBefore,
            },
            (SendingAction.Resume, SendingState.Paused) => sending.Activate(time.Now()),
            (SendingAction.Resume or SendingAction.RetryRefused, SendingState.Active) when sending.IsBegun =>
                sending.Activate(time.Now()),
            (SendingAction.RepeatUnknown or SendingAction.RetryRefused, SendingState.Done)
                when sending is { IsPurged: false, IsPush: false } => sending.Activate(time.Now()),
            _ => null,
        };
}
