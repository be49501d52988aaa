using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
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
    /// <summary>The headlines of an article that this person may change.</summary>
    public List<FrontHeadline> List(string articleId) =>
        [
            .. SlotHeadlines
                .List(records, articleId, time.GetUtcNow())
                .Where(found => FrontId.IsWithin(found.FrontId, actor.Sections, site.Value))
                .Select(found => new FrontHeadline(found.FrontId, found.Slot.Headline!)),
        ];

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

    /// <summary>Sends the headlines after the article has changed, and returns the API's notice for a person.</summary>
    public async Task<IReadOnlyList<ChangeNotice>?> FinishAsync(
        string articleId,
        IReadOnlyList<FrontHeadline> headlines,
        IReadOnlyList<ChangeNotice> given
    )
    {
        var notices = new List<string>();
        var confirmed = new List<FrontHeadline>();
        var fronts = SlotHeadlines.List(records, articleId, time.GetUtcNow()).ToLookup(found => found.FrontId);
        foreach (var one in headlines)
        {
            var sent = await api
                .Fronts.ConfirmHeadlineAsync(one.Front, articleId, one.Replaces, one.Headline)
                .CatchOutageAsync();
            if (!sent.Ok)
            {
                var reason = text.Translate(sent.Problem).Detail;
                notices.Add(
                    text["publish.frontUnsaved", ("front", FrontLinks.GetName(one.Front, text)), ("reason", reason)]
                );
                continue;
            }
            confirmed.Add(one);
            await audit.RecordAsync(actor, "front.changed", sent.Value.Path, FrontLinks.GetUrl(one.Front));
        }
        var outdated = given.Where(notice => notice.Code == ChangeNotice.FrontHeadlineOutdated).ToList();
        var unconfirmed = outdated
            .Select(notice => notice.Arguments!["front"])
            .Where(front => !fronts[front].All(found => IsConfirmed(front, found.Slot.Headline)))
            .Select(front => text["publish.frontOutdated", FrontLinks.GetName(front, text)]);
        return ChangeNotice.Append(given.Except(outdated), [.. unconfirmed, .. notices]);

        bool IsConfirmed(string front, string? headline) =>
            confirmed.Exists(one => one.Front == front && one.Replaces == headline);
    }
}
