using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Fronts;

/// <summary>Handles the requests of <see cref="FrontsApi"/>.</summary>
internal sealed class FrontRequests(
    FrontStore store,
    FrontSlotChecker checker,
    FrontBlockChecker blockChecker,
    FrontReporter reporter,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public async Task<IResult> ListAsync(HttpContext context)
    {
        var list = await reporter.ListAsync(context.RequestAborted);
        return list.Ok
            ? TypedResults.Ok(new FrontList([.. list.Value.Fronts.Where(one => CheckId(one.Id, context) is null)]))
            : list.Problem.ToHttpResult();
    }

    public async Task<IResult> GetAsync(string id, HttpContext context) =>
        await RespondAsync(await ReadAsync(id, context), context);

    public async Task<IResult> PreviewAsync(string id, int? number, HttpContext context)
    {
        var found = await ReadAsync(id, context);
        if (found.Value is not { } front)
            return found.Problem!.ToHttpResult();
        var (launch, now) = (front.Launches.FirstOrDefault(launch => launch.Number == number), time.Now());
        if (number is not null && launch is null)
            return new Problem("launch: this front has none with this number.", 404).ToHttpResult();
        var preview = await reporter.PreviewAsync(
            new(front.Id, launch?.Slots ?? front.Draft, launch?.At > now ? launch.At : now, NeedsPage: true)
            {
                Blocks = launch?.Blocks ?? front.Blocks,
            },
            context.RequestAborted
        );
        return preview.Ok ? TypedResults.Ok(preview.Value) : preview.Problem.ToHttpResult();
    }

    public async Task<IResult> SetDraftAsync(string id, HttpContext context)
    {
        var sent = await RequestBody.ReadJsonAsync<FrontDraftRequest>(context.Request);
        var front = sent.Ok ? await ReadSeenAsync(id, context) : sent.Problem;
        if (!front.Ok)
            return front.Problem.ToHttpResult();
        var sections = RequestActor.GetSections(context.Request);
        var slots = await checker.CheckAsync(sent.Value!, front.Value, sections, context.RequestAborted);
        if (!slots.Ok)
            return slots.Problem.ToHttpResult();
        var blocks = await blockChecker.CheckAsync(sent.Value!, front.Value, sections, context.RequestAborted);
        return blocks.Ok
            ? await StoreAsync(front, known => known.SetDraft(slots.Value, blocks.Value), context)
            : blocks.Problem.ToHttpResult();
    }

    // It needs no version, because it names the words that its sender has seen and launches nothing else.
    public async Task<IResult> ConfirmHeadlineAsync(string id, HttpContext context)
    {
        var sent = await RequestBody.ReadJsonAsync<FrontHeadlineRequest>(context.Request);
        if (!sent.Ok)
            return sent.Problem.ToHttpResult();
        var isConditional = EntityVersion.Parse(context.Request.Headers.IfMatch) is not 0;
        var front = isConditional ? await ReadSeenAsync(id, context) : await ReadAsync(id, context);
        if (!front.Ok)
            return front.Problem.ToHttpResult();
        var sections = RequestActor.GetSections(context.Request);
        var slot = await checker.CheckHeadlineAsync(sent.Value!, sections, context.RequestAborted);
        if (!slot.Ok)
            return slot.Problem.ToHttpResult();
        // Without a condition, the stories of one front may be published at the same moment.
        var changed = await store.ChangeAsync(
            front.Value.Id,
            isConditional ? front.Value.Version : null,
            RequestActor.GetName(context.Request),
            known => known.ReplaceHeadline(slot.Value, sent.Value!.Replaces!, time.Now()),
            context.RequestAborted
        );
        return await RespondAsync(changed, context);
    }

    public async Task<IResult> UndoDraftAsync(string id, HttpContext context) =>
        await StoreAsync(await ReadSeenAsync(id, context), front => front.UndoDraft(), context);

    public async Task<IResult> LaunchAsync(string id, HttpContext context)
    {
        var sent = await RequestBody.ReadOptionalJsonAsync<FrontLaunchRequest>(context.Request);
        if (!sent.Ok)
            return sent.Problem.ToHttpResult();
        var (at, by) = (
            sent.Value.At?.ToUniversalTime().TruncateToMilliseconds(),
            RequestActor.GetName(context.Request)
        );
        if (at > time.Now())
            ApiAudit.NameAction(context.Request, "front.scheduled");
        return await StoreAsync(await ReadSeenAsync(id, context), front => front.Launch(at, by, time.Now()), context);
    }

    public async Task<IResult> CancelAsync(string id, int number, HttpContext context) =>
        await StoreAsync(await ReadSeenAsync(id, context), front => front.Cancel(number, time.Now()), context);

    public async Task<IResult> UndoAsync(string id, int number, HttpContext context) =>
        await StoreAsync(await ReadSeenAsync(id, context), front => front.Undo(number, time.Now()), context);

    private Problem? CheckId(string id, HttpContext context) =>
        !FrontId.IsValid(id) ? FrontReporter.NotFound
        : FrontId.IsWithin(id, RequestActor.GetSections(context.Request), site.Value) ? null
        : new(
            "This front is beyond the sections of this key. A home page needs a key without a section limit.",
            StatusCodes.Status403Forbidden
        );

    private async Task<Result<FrontDocument>> ReadAsync(string id, HttpContext context)
    {
        if (FrontId.IsValid(id) && !FrontId.IsHome(id))
            id = FrontId.ForSection(TermAddress.Unspell(site.Value, FrontId.GetAddress(id)));
        return CheckId(id, context) is { } problem ? problem : await store.ReadAsync(id, context.RequestAborted);
    }

    // A change without a version could overwrite another editor's, or launch a draft that nobody has looked at.
    private async Task<Result<FrontDocument>> ReadSeenAsync(string id, HttpContext context)
    {
        var found = await ReadAsync(id, context);
        if (found.Value is not { } front)
            return found;
        var version = EntityVersion.Parse(context.Request.Headers.IfMatch);
        if (version is not > 0)
            return new Problem(
                $"If-Match: send the ETag of GET /api/site/fronts/{id} as it was, for example \"5\".",
                StatusCodes.Status428PreconditionRequired
            );
        if (version != front.Version)
            return FrontStore.DescribeConflict(front);
        // The first change must not create a front for a page that does not exist.
        return version == 1
            ? (await reporter.DescribeAsync(front, context.RequestAborted)).Then<FrontDocument>(_ => front)
            : front;
    }

    private async Task<IResult> StoreAsync(
        Result<FrontDocument> seen,
        Func<FrontDocument, Result<FrontDocument>> change,
        HttpContext context
    )
    {
        if (seen.Value is not { } front)
            return seen.Problem!.ToHttpResult();
        var by = RequestActor.GetName(context.Request);
        return await RespondAsync(
            await store.ChangeAsync(front.Id, front.Version, by, change, context.RequestAborted),
            context
        );
    }

    private async Task<IResult> RespondAsync(Result<FrontDocument> front, HttpContext context)
    {
        var report = front.Ok ? await reporter.DescribeAsync(front.Value, context.RequestAborted) : front.Problem;
        if (!report.Ok)
            return report.Problem.ToHttpResult();

        return TypedResults.Ok(report.Value);
    }
}
