using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Sendings;

/// <summary>Decides how the mail of an article follows that article's schedule until it begins.</summary>
internal static class MailSchedule
{
    /// <summary>The time between a scheduled change and its mail.</summary>
    public static readonly TimeSpan Delay = TimeSpan.FromMinutes(1);

    public static bool IsWaiting(Sending sending) =>
        sending is { Kind: MessageKind.Article, IsPush: false, IsBegun: false } && sending.IsOpen();

    /// <summary>The sending as the article's timeline requires; the same record if nothing changes.</summary>
    public static Sending Follow(Sending sending, ArticleTimeline article, DateTimeOffset now)
    {
        if (!IsWaiting(sending))
            return sending;
        var next = Decide(sending.StoppedVersion is null ? Attach(sending, article) : sending, article, now);
        return next == sending ? sending : next;
    }

    // Release 0.4 named a scheduled change only by its time.
    private static Sending Attach(Sending sending, ArticleTimeline article) =>
        sending with
        {
            StoppedVersion = article.StoppedVersion,
            PlanId = sending.PlanId ?? article.Plans.FirstOrDefault(plan => plan.Value + Delay == sending.Due).Key,
        };

    private static Sending Decide(Sending sending, ArticleTimeline article, DateTimeOffset now)
    {
        // The version also tells of an article that was stopped and published again since the last look.
        if (article.State == ArticleStates.Killed || article.StoppedVersion > sending.StoppedVersion)
            return Cancel(sending, now);
        if (article.StoppedPlans.Contains(sending.PlanId))
            return sending.State == SendingState.Active
                ? sending.Halt(null) with
                {
                    Notice = SendingNotice.ChangeStopped,
                }
                : sending;
        if (sending.Notice == SendingNotice.ChangeStopped)
            sending = sending with { State = SendingState.Active, Notice = null };
        if (sending.PlanId is { } planId)
        {
            if (article.Plans.TryGetValue(planId, out var planned))
                return Move(sending, planned + Delay) with { NotBefore = planned + Delay };
            if (!article.AppliedPlans.Contains(planId))
                return Cancel(sending, now);
            var due = sending.Due < now + Delay ? sending.Due : now;
            sending = Move(sending, due) with { PlanId = null, NotBefore = due };
        }
        return article.State switch
        {
            ArticleStates.Withdrawn => Cancel(sending, now),
            ArticleStates.Embargoed when article.Embargo > sending.NotBefore => Move(sending, article.Embargo.Value),
            ArticleStates.Published when sending.MinVersion == 0 => sending with { MinVersion = article.Version },
            _ => sending,
        };
    }

    private static Sending Move(Sending sending, DateTimeOffset due) =>
        due == sending.Due
            ? sending
            : sending with
            {
                Due = due,
                Moved = due,
                Notice = sending.Notice == SendingNotice.AwaitingArticle ? null : sending.Notice,
                Obstacle = sending.State == SendingState.Active ? null : sending.Obstacle,
            };

    private static Sending Cancel(Sending sending, DateTimeOffset now) =>
        sending with
        {
            State = SendingState.Cancelled,
            Obstacle = null,
            Notice = SendingNotice.Unscheduled,
            Moved = now,
        };
}
