using System.Globalization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>Carries out an editor's action on a front, if the front is still as the editor has seen it.</summary>
internal sealed class FrontActions(
    IngestionClient api,
    FrontOverviews overviews,
    AuditLog audit,
    Actor actor,
    IOptions<SiteOptions> site,
    UiText text,
    TimeProvider time
)
{
    /// <summary>A time as the value of a field of the type <c>datetime-local</c>.</summary>
    public static string ToField(DateTimeOffset? instant, SiteOptions site) =>
        instant is { } given
            ? TimeZoneInfo
                .ConvertTime(given, site.FindZone())
                .ToString("yyyy-MM-ddTHH:mm", CultureInfo.InvariantCulture)
            : "";

    /// <summary>Status 412: the front has changed since the form's page was shown, and nothing was done.</summary>
    public async Task<Result<FrontReport>> ExecuteAsync(string id, FrontForm form)
    {
        var found = await overviews.FindAsync(id);
        if (found.Value is not { } front)
            return found;
        if (form.Action == "unpin")
            return await UnpinAsync(front, form.Article);
        if (front.Version != form.Version)
            return new Problem("", StatusCodes.Status412PreconditionFailed);
        var (act, done) = form.Action switch
        {
            "launch" => ("launched", await api.Fronts.LaunchAsync(id, null, form.Version)),
            "schedule" => ("scheduled", await ScheduleAsync()),
            "cancel" => ("cancelled", await api.Fronts.CancelLaunchAsync(id, form.Launch, form.Version)),
            "undo" => ("undone", await api.Fronts.UndoLaunchAsync(id, form.Launch, form.Version)),
            "confirm" => ("changed", await api.Fronts.ConfirmHeadlineAsync(id, form.Article, form.Headline, null)),
            "undoDraft" => ("changed", await api.Fronts.UndoDraftAsync(id, form.Version)),
            "blockUp" or "blockDown" or "blockRemove" => ("changed", await SetDraftAsync(front.Draft.ToList())),
            _ => ("changed", await SetDraftAsync(ChangeSlots(front, form))),
        };
        if (!done.Ok)
            return done.Problem.Status == StatusCodes.Status409Conflict && DescribeRefusal(front, form) is { } key
                ? done.Problem with
                {
                    Detail = text[key],
                }
                : done;
        // The subject is the page. A headline would outlive the erasure of its article here.
        if (done.Value.Version != front.Version)
            await audit.RecordAsync(actor, "front." + act, "/" + FrontId.GetAddress(id), FrontLinks.GetUrl(id));
        return done;

        async Task<Result<FrontReport>> ScheduleAsync() =>
            ParseFuture(form.Time) is { } at
                ? await api.Fronts.LaunchAsync(id, at, form.Version)
                : new Problem(text["fronts.error.time"]).At("at");

        async Task<Result<FrontReport>> SetDraftAsync(Result<List<FrontSlot>> slots) =>
            !slots.Ok ? slots.Problem
            : slots.Value.Count > Front.MaxSlots ? new Problem(text["fronts.error.full", Front.MaxSlots])
            : await api.Fronts.SetDraftAsync(id, slots.Value, ChangeBlocks(front, form), form.Version);
    }

    // The pin belongs to the article, so it is no part of the draft and ends at once.
    private async Task<Result<FrontReport>> UnpinAsync(FrontReport front, string articleId)
    {
        if (front.Places?.Any(place => place.ArticleId == articleId && place.Origin == FrontPlace.ArticlePin) != true)
            return new Problem(text["fronts.error.noPin"], StatusCodes.Status409Conflict);
        if (await api.Articles.UnpinAsync(articleId) is { } problem)
            return problem;
        await audit.RecordAsync(actor, "front.unpinned", front.Path, FrontLinks.GetUrl(front.Id));
        return front;
    }

    // The API's own sentences speak of fields and requests.
    private static string? DescribeRefusal(FrontReport front, FrontForm form) =>
        form.Action switch
        {
            "cancel" => "fronts.error.launchedAlready",
            "undo" => "fronts.error.notLive",
            "schedule" when front.Planned.Count > 0 => "fronts.error.scheduled",
            _ => form.IsAboutSlot ? "fronts.error.offSite" : null,
        };

    private Result<List<FrontSlot>> ChangeSlots(FrontReport front, FrontForm form)
    {
        if (form.Action == "edit")
            return EditSlot([.. front.Draft], form);
        if (form.Action == "shape")
            return SlotMoves.Shape(front.Draft, form);
        if (form.IsAboutSlot)
            return SlotMoves.Apply(front.Draft, form);
        if (form.Action == "discard")
            return (front.Live?.Slots ?? []).ToList();
        return
            form.Action == "restore"
            && front.History.Concat(front.Planned).FirstOrDefault(launch => launch.Number == form.Launch) is { } chosen
            ? chosen.Slots.ToList()
            : new Problem(text["error.notFound"]);
    }

    private static IReadOnlyList<FrontBlock> ChangeBlocks(FrontReport front, FrontForm form)
    {
        if (form.Action == "discard")
            return front.Live?.Blocks ?? [];
        if (form.Action == "restore")
            return front.History.Concat(front.Planned).First(launch => launch.Number == form.Launch).Blocks;
        if (form.IsAboutSlot || form.Action == "shape" || front.Blocks.ElementAtOrDefault(form.From) is not { } block)
            return front.Blocks;

        var blocks = front.Blocks.ToList();
        blocks.RemoveAt(form.From);
        if (form.Action != "blockRemove")
            blocks.Insert(Math.Clamp(form.From + (form.Action == "blockUp" ? -1 : 1), 0, blocks.Count), block);
        return blocks;
    }

    private Result<List<FrontSlot>> EditSlot(List<FrontSlot> slots, FrontForm form)
    {
        // Another editor may have removed the slot. Its headline is not lost for that.
        if (!slots.Exists(slot => slot.ArticleId == form.Article))
            slots.Add(new() { ArticleId = form.Article });
        var index = slots.FindIndex(slot => slot.ArticleId == form.Article);
        // The field has no seconds, and may show an end that has passed.
        var until = form.Time == ToField(slots[index].Until, site.Value) ? slots[index].Until : ParseFuture(form.Time);
        if (form.Time.Length > 0 && until is null)
            return new Problem(text["fronts.error.time"]).At("until");
        if (form.Headline.Length > FrontSlot.MaxHeadline)
            return new Problem(text["fronts.error.headline", FrontSlot.MaxHeadline]).At("headline");
        slots[index] = slots[index] with
        {
            Headline = form.Headline,
            Picture = form.Picture.Length == 0 ? null : new() { MediaId = form.Picture },
            Until = until,
        };
        return slots;
    }

    private DateTimeOffset? ParseFuture(string typed) =>
        WallTime.Parse(typed, site.Value.FindZone()) is { } parsed && parsed > time.GetUtcNow() ? parsed : null;
}
