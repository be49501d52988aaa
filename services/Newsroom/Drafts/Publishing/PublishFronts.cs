using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Lets a person who corrects an article confirm or reword the headlines that fronts have for it.</summary>
internal sealed class PublishFronts(
    SiteRecords records,
    IngestionClient api,
    AuditLog audit,
    Actor actor,
    UiText text,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    // The article and its mail have the numbers before.
    private const int FirstAuditNumber = 2;

    /// <summary>The headlines of an article that this person may change.</summary>
    public List<FrontHeadline> List(string articleId) =>
        [
            .. SlotHeadlines
                .List(records, articleId, time.GetUtcNow())
                .Where(found => FrontId.IsWithin(found.FrontId, actor.Sections, site.Value))
                .Select(found => new FrontHeadline(found.FrontId, found.Slot.Headline!)),
        ];

    /// <summary>Whether a front goes on showing its headline for a text, so that nobody need confirm it.</summary>
    public bool Stays(FrontHeadline headline, string articleId, Article? next) =>
        next is not null
        && SlotHeadlines
            .List(records, articleId, time.GetUtcNow())
            .Any(found =>
                (found.FrontId, found.Slot.Headline) == (headline.Front, headline.Replaces)
                && !SlotHeadlines.IsOutdated(found.Slot, next)
            );

    /// <summary>Rejects an order before the article changes.</summary>
    public Problem? Check(IReadOnlyList<FrontHeadline?> headlines, DateTimeOffset? scheduled)
    {
        if (headlines.Any(one => one is not { Front: not null, Replaces: not null } || !FrontId.IsValid(one.Front)))
            return new(text["error.json", "$.frontHeadlines"]);
        if (headlines.Any(one => one!.Headline?.Length > FrontSlot.MaxHeadline))
            return new(text["fronts.error.headline", FrontSlot.MaxHeadline]);
        // The front would tell the news before the article does.
        return headlines.Count > 0 && scheduled is not null ? new(text["publish.error.frontLater"]) : null;
    }

    /// <summary>Sends the headlines after the article has changed. A refusal does not stop the others.</summary>
    public async Task<Result<OrderProgress>> ConfirmAsync(IReadOnlyList<FrontHeadline> headlines, StepContext context)
    {
        var refusals = new List<string>();
        var unconfirmed = SlotHeadlines.List(records, context.ArticleId, time.GetUtcNow()).ToList();
        foreach (var (index, one) in headlines.Index())
        {
            var sent = await api.Fronts.ConfirmHeadlineAsync(one.Front, context.ArticleId, one.Replaces, one.Headline);
            if (!sent.Ok)
            {
                var reason = text.Translate(sent.Problem).Detail;
                refusals.Add(
                    text["publish.frontUnsaved", ("front", FrontLinks.GetName(one.Front, text)), ("reason", reason)]
                );
                continue;
            }
            unconfirmed.RemoveAll(found => found.FrontId == one.Front && found.Slot.Headline == one.Replaces);
            var number = (ushort)(FirstAuditNumber + index);
            await audit.RecordAsync(
                context.Order,
                number,
                "front.changed",
                sent.Value.Path,
                FrontLinks.GetUrl(one.Front)
            );
        }
        var notices = context.Progress.Notices.Where(notice =>
            notice.Code != ChangeNotice.FrontHeadlineOutdated
            || unconfirmed.Exists(found => found.FrontId == notice.Arguments!["front"])
        );
        return (context.Progress with { Notices = [.. notices] }).AddNotices(refusals);
    }
}
