using Broadsheet.Audience.Push;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>Carries out the editors' orders.</summary>
internal sealed class SendingDesk(
    DocumentCollection<Sending> sendings,
    DocumentCollection<Recipient> recipients,
    SendingStore store,
    MailChannel channel,
    Dispatcher<MailChannel> mail,
    Dispatcher<PushChannel> push,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public static Problem UnknownNewsletter { get; } =
        new("There is no such newsletter.", StatusCodes.Status404NotFound);

    public async Task<SendingReport[]> ListAsync(bool isPush, DateTimeOffset? before)
    {
        var earlier = Sending.ByDue.LessThan(before ?? DateTimeOffset.MaxValue);
        var found = await store.ListAsync(isPush, AudienceClient.PageSize, default, earlier);
        return await Task.WhenAll(found.Select(sending => store.ReportAsync(sending, default)));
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
        }.Activate(order.Due > time.Now() ? order.Due.Value.ToUniversalTime() : time.Now());
        if (order.Embargo?.ToUniversalTime() is { } embargo && embargo > sending.Due)
            sending = sending with { Due = embargo, Moved = embargo };
        var earlier = await store.FindAsync(sending.Id, default);
        if (earlier is not null && HasSavedMail(earlier))
            return await SendSavedAsync(earlier, sending.Due);

        Sending? ordered = null;
        await sendings.UpsertAsync(sending.Id, known => (ordered = Renew(known, sending)) ?? known, default);
        mail.Wake();
        return ordered is not null
            ? await store.ReportAsync(ordered, default)
            : new Problem("This newsletter has had this article already.", StatusCodes.Status409Conflict);
    }

    public async Task<Result<List<SendingReport>>> CorrectAsync(CorrectionOrder order)
    {
        var sources = (await store.ListWithStoryAsync(order.ArticleId, default)).FindAll(source => !source.IsPurged);
        var reports = new List<SendingReport>();
        foreach (var isPush in sources.Select(source => source.IsPush).Distinct())
        {
            var correction = new Sending
            {
                Id = $"correction-{order.ArticleId}-{Secrets.Hash($"{order.Key} {isPush}")[..8]}",
                Kind = MessageKind.Correction,
                IsPush = isPush,
                Language = site.Value.GetEditionLanguage(order.Language),
                Articles = order.ArticleId,
                FirstSent = sources.Where(source => source.IsPush == isPush).Min(source => source.Due),
            }.Activate(time.Now());
            if (
                ReferenceEquals(
                    correction,
                    await sendings.UpsertAsync(correction.Id, known => known ?? correction, default)
                )
            )
                reports.Add(await store.ReportAsync(correction, default));
        }
        Wake();
        if (reports.Count > 0)
            return reports;
        return new Problem(
            sources.Count > 0
                ? "This correction has been sent already."
                : $"Nobody has got this article in the last {Recipient.Lifetime.Days} days.",
            StatusCodes.Status409Conflict
        );
    }

    public async Task<Result<SendingReport>> ActAsync(string id, SendingAction action)
    {
        if (await store.FindAsync(id, default) is not { } sending)
            return new Problem("There is no such sending.", StatusCodes.Status404NotFound);
        if (action == SendingAction.SendSaved && HasSavedMail(sending))
            return await SendSavedAsync(sending, time.Now());
        if (action == SendingAction.RepeatUnknown && Apply(sending, action) is not null)
            await RequeueUnknownAsync(id);
        Sending? changed = null;
        await sendings.ChangeAsync(id, known => (changed = Apply(known, action)) ?? known, default);
        Wake();
        return changed is null
            ? new Problem("The sending has changed meanwhile. Look at it again.", StatusCodes.Status409Conflict)
            : await store.ReportAsync(changed, default);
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
            );

        await recipients.RemoveAsync(Recipient.SelectSaved(sending.Id), default);
        var stored = await sendings.ChangeAsync(
            sending.Id,
            known =>
                HasSavedMail(known) ? known.Activate(due) with { Due = due, Cursor = "", IsListed = false } : known,
            default
        );
        mail.Wake();
        return await store.ReportAsync(stored!, default);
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
            },
            (SendingAction.Cancel, SendingState.Active or SendingState.Paused) => sending with
            {
                State = SendingState.Cancelled,
                Obstacle = null,
                Reason = null,
                Moved = time.Now(),
            },
            (SendingAction.Resume, SendingState.Paused) when sending.Due > time.Now() => sending.Activate(
                sending.Due
            ) with
            {
                NotBefore = sending.NotBefore,
            },
            (SendingAction.Resume, SendingState.Paused) => sending.Activate(time.Now()),
            (SendingAction.RepeatUnknown, SendingState.Done) when sending is { IsPurged: false, IsPush: false } =>
                sending.Activate(time.Now()),
            _ => null,
        };

    private async Task RequeueUnknownAsync(string id)
    {
        foreach (var state in new[] { RecipientState.Claimed, RecipientState.Unknown })
        foreach (var row in await recipients.ListAsync(Recipient.Select(id, state), default))
            await recipients.ChangeAsync(
                row.Id,
                now => now == row ? now with { State = RecipientState.Waiting, Time = time.Now() } : now,
                default
            );
    }
}
