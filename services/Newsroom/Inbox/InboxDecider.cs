using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Inbox;

/// <summary>Carries out decisions on the items of the inbox, and reports their effect.</summary>
internal sealed class InboxDecider(
    InboxReader reader,
    DraftLists drafts,
    IngestionClient api,
    AuditLog audit,
    Actor actor,
    UiText text,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private static readonly TimeSpan ReceiptTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ReceiptInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Status 412: the item is not the one that was seen. Status 410: it waits no longer.</summary>
    public async Task<Result<InboxOutcome>> DecideAsync(string id, bool isProposal, InboxDecision decision)
    {
        if (decision.Action is not ("publish" or "schedule" or "reject"))
            return new Problem(text["inbox.unknownAction"]);
        var found = await reader.FindAsync(id, isProposal);
        if (found.Value is not { } item)
            return found.Problem!;
        var at = decision.Action == "schedule" ? WallTime.Parse(decision.Time ?? "", site.Value.FindZone()) : null;
        if (FindObstacle(item, decision, at) is { } obstacle)
            return obstacle;
        var isRejection = decision.Action == "reject";
        if (!isRejection && await drafts.FindWireEditAsync(id, isProposal) is { } draft)
            return new Problem(text["inbox.beingEdited", draft.ChangedBy], StatusCodes.Status409Conflict);
        at ??= isRejection ? null : item.Embargo;
        var sent = await (
            (isProposal, isRejection) switch
            {
                (true, true) => api.Articles.IgnoreProposalAsync(id, item.Tag, item.Version),
                (true, false) => api.Articles.TakeProposalAsync(id, item.Tag, at, item.Version),
                (false, true) => api.Articles.RejectAsync(id, item.Tag),
                // A release keeps the item's own embargo, which its source may still move.
                _ => api.Articles.ReleaseAsync(id, item.Tag, decision.Action == "schedule" ? at : null, null),
            }
        );
        if (!sent.Ok)
            return sent.Problem.Status == StatusCodes.Status412PreconditionFailed ? Outdated(item) : sent.Problem;
        var act =
            isRejection ? "rejected"
            : at is null ? "published"
            : "scheduled";
        var page = isRejection && item.Version == 0 ? "/newsroom/inbox?view=rejected" : $"/newsroom/articles/{id}";
        await audit.RecordAsync(actor, $"{(isProposal ? "proposal" : "inbox")}.{act}", item.Headline, page);
        if (isRejection && item.DroppedEmbargo is not null)
            return new InboxOutcome(text["inbox.embargoKept", item.Headline], "info");
        if (isRejection)
            return new InboxOutcome(text[isProposal ? "inbox.ignored" : "inbox.rejected", item.Headline], "info");
        if (!isProposal && await TakeAsProposalAsync(item, at) is { } taken)
            return taken.Ok ? await DescribeReleaseAsync(item, at, isPlan: true) : taken.Problem;
        var outcome = await DescribeReleaseAsync(item, at, isPlan: isProposal || sent.Value.Plan is not null);
        // The API states the embargo in UTC, and the message already has it in the publication's zone.
        var notice = ChangeNotice.Join(
            sent.Value.ListNotices().Where(one => at is null || one.Code != ChangeNotice.Embargoed)
        );
        return outcome with { Message = $"{outcome.Message} {notice}".Trim() };
    }

    // A released update of an article that the desk has edited becomes a proposal. The editor has just approved it.
    private async Task<Result<WriteOutcome>?> TakeAsProposalAsync(InboxItem item, DateTimeOffset? at)
    {
        if (item.Version == 0 || await WaitForAsync(item.Id, _ => true) is not { Proposals: > 0 })
            return null;
        var proposal = (await reader.FindAsync(item.Id, isProposal: true)).Value;
        var isSame = (proposal?.Headline, proposal?.Article.Body) == (item.Headline, item.Article.Body);
        return isSame && proposal is { DroppedEmbargo: null }
            ? await api.Articles.TakeProposalAsync(item.Id, proposal.Tag, at, proposal.Version)
            : default(Result<WriteOutcome>?);
    }

    // The article once Storage has everything that was sent for it, and it meets a condition; null if that takes long.
    private async Task<ArticleDetails?> WaitForAsync(string id, Func<ArticleDetails, bool> isReady)
    {
        for (var start = time.GetTimestamp(); time.GetElapsedTime(start) < ReceiptTimeout; )
        {
            var details = await api.Articles.FindAsync(id).OrNullIfUnavailableAsync();
            if (details is { Waiting: 0, State: not null } && isReady(details))
                return details;
            await Task.Delay(ReceiptInterval, time);
        }
        return null;
    }

    private Problem? FindObstacle(InboxItem item, InboxDecision decision, DateTimeOffset? at)
    {
        // The API would release an item that a colleague has just rejected.
        if (item.IsRejected && (decision.State != item.State || decision.Action == "reject"))
            return new(text["inbox.rejectedBy", item.Review!.Decision], StatusCodes.Status410Gone);
        if (decision.Tag != item.Tag || item.IsProposal && decision.Version != item.Version)
            return Outdated(item);
        if (item.IsSuspectedKill && decision.Action != "reject")
            return new(text["inbox.killHelp"], StatusCodes.Status409Conflict);
        return decision.Action != "schedule" ? null
            : at is null || at <= time.Now() ? new(text["inbox.timePassed"])
            : at < item.Embargo ? new(text["inbox.beforeEmbargo", FormatTime(item.Embargo.Value)])
            : null;
    }

    private Problem Outdated(InboxItem item) =>
        new(text[item.IsProposal ? "inbox.proposalChanged" : "inbox.changed"], StatusCodes.Status412PreconditionFailed);

    private async Task<InboxOutcome> DescribeReleaseAsync(InboxItem item, DateTimeOffset? at, bool isPlan)
    {
        if (isPlan && at is { } planned)
            return new(
                text["inbox.updateScheduled", ("headline", item.Headline), ("time", FormatTime(planned))],
                "info"
            );
        return await WaitForAsync(item.Id, details => Describe(item, details) is not null) is { } stored
            ? Describe(item, stored)!
            : new(text["inbox.unconfirmed", item.Headline], "warn");
    }

    // Null while the pages have not confirmed the version.
    private InboxOutcome? Describe(InboxItem item, ArticleDetails stored) =>
        stored switch
        {
            { State: ArticleStates.Embargoed } when stored.ReadArticle()?.Embargo is { } end => new(
                text[
                    end == item.Embargo ? "inbox.embargoed" : "inbox.scheduled",
                    ("headline", item.Headline),
                    ("time", FormatTime(end))
                ],
                "info"
            ),
            { State: not ArticleStates.Published } => new(text["inbox.offSite", item.Headline], "warn"),
            { PartOf: not null } when item.Version == 0 => new(text["inbox.copy", item.Headline], "info", stored.Path),
            _ when stored.Version == item.Version && item.DroppedEmbargo is null => new(
                text["inbox.unchanged", item.Headline],
                "warn"
            ),
            { Visible: not null } => new(text["inbox.visible", item.Headline], "good", stored.Path),
            _ => null,
        };

    private string FormatTime(DateTimeOffset value) => $"{text.FormatTime(value)} ({site.Value.TimeZone})";
}
