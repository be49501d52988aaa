using System.Globalization;
using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Endpoints for changes of single members of an article, at once or at a set time. The answer comes after the change
/// is stored.
/// </summary>
internal static class ArticleEditsApi
{
    public static void MapArticleEdits(this RouteGroupBuilder api)
    {
        api.MapPatch("/articles/{id}", PatchAsync)
            .AllowDiskReserve()
            .Accepts<ArticleRequest>("application/merge-patch+json", "application/json")
            .WithSummary(
                "Change single fields of an article (RFC 7396); If-Match rejects the change if a newer version exists"
            )
            .WithDescription(
                "It responds once the change is stored. Null clears a field, and `\"status\": \"Withdrawn\"` "
                    + "unpublishes the article. Check `notice`, which reports side effects such as a scheduled change "
                    + "that was stopped. A `status` of `Published` overrides a source's withdrawal, but nothing "
                    + "overrides an expiry. You can also send back the whole `article` from `GET`."
            )
            .SendsETag(ArticlesApi.VersionField)
            .WithMetadata(ApiParameter.IfNoneMatch)
            .Produces<ArticleState>()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(412);
        api.MapPost("/articles/{id}/notes", AddNoteAsync)
            .AllowDiskReserve()
            .Accepts<NoteRequest>("application/json")
            .Audit("article.noteAdded")
            .WithSummary("Add a note for readers: a correction, clarification, update or retraction")
            .WithDescription(
                "The note stays through later versions, and appears on the article's page and on `/corrections`. To "
                    + "reword or remove it, `PATCH` the article's `notes`. Sending it again with `showChanges` off "
                    + "hides the earlier wording."
            )
            .SendsETag(ArticlesApi.VersionField)
            .WithMetadata(ApiParameter.IfNoneMatch)
            .Produces<ArticleState>()
            .ProducesProblem(400)
            .ProducesProblem(404);
        MapPendingChanges(api);
    }

    private static void MapPendingChanges(RouteGroupBuilder api)
    {
        api.MapPost("/articles/{id}/plans", PlanAsync)
            .Accepts<ArticleRequest>("application/json")
            .WithSummary("Schedule a change: the fields to change, the time, and the plan that it replaces")
            .WithDescription(
                "The response gives its id under `plan`. If somebody edits one of its fields first, the change is "
                    + "stopped. An article can have 50 scheduled changes, which share 8 MB. Each holds the body twice, "
                    + "so fewer fit if the body is over 80 KB. A change applies on top of earlier ones."
            )
            .SendsETag(ArticlesApi.VersionField)
            .WithMetadata(ApiParameter.IfNoneMatch)
            .Produces<ArticleState>()
            .ProducesProblem(400)
            .ProducesProblem(404);
        api.MapPut("/articles/{id}/plans/{plan}", MovePlanAsync)
            .Audit("article.planMoved")
            .WithSummary("Reschedule a change")
            .WithDescription("Its fields stay as they are. A change that was stopped becomes active again.")
            .WithMetadata(
                new ApiParameter(
                    "time",
                    "The new time (RFC 3339). Without an offset it is in the publication's time zone.",
                    IsRequired: true
                )
            )
            .Produces(204)
            .ProducesProblem(400)
            .ProducesProblem(404);
        api.MapPost("/articles/{id}/proposals/{item}/take", TakeProposalAsync)
            .Audit("proposal.published")
            .WithSummary("Accept a proposal and apply it to the article, now or as a scheduled change")
            .WithDescription(
                "It applies the fields that the source changed, which the proposal lists under `changes`, and keeps "
                    + "the others. The id of an outdated proposal gets 412."
            )
            .WithMetadata(
                new ApiParameter(
                    "time",
                    "Makes it a scheduled change for this time (RFC 3339). Without an offset it is in the "
                        + "publication's time zone. By default it is applied now."
                )
            )
            .Produces(204)
            .ProducesProblem(400)
            .ProducesProblem(404);
    }

    private static async Task<IResult> PatchAsync(string id, HttpRequest request, ArticleEditSender sender)
    {
        var edit = await ReadEditAsync(request);
        return edit.Ok ? await sender.PatchAsync(id, request, edit.Value) : edit.Problem.ToHttpResult();
    }

    private static async Task<IResult> PlanAsync(
        string id,
        HttpRequest request,
        ArticleEditSender sender,
        TimeProvider time
    )
    {
        var edit = (await ReadEditAsync(request)).Then<EditRequest>(parsed =>
            parsed.Time > time.GetUtcNow()
                ? parsed
                : new Problem("time: give the time of the change, later than now, for example 2026-05-03T12:00:00Z.")
                    .WithCode("timePassed")
                    .At("time")
        );
        if (!edit.Ok)
            return edit.Problem.ToHttpResult();
        // A repetition replaces the plan of an attempt that was interrupted.
        var replaces = edit.Value.Replaces ?? Idempotency.FindId(request.HttpContext);
        return await sender.PatchAsync(id, request, edit.Value with { Replaces = replaces });
    }

    private static async Task<IResult> MovePlanAsync(string id, string plan, string? time, HttpRequest request) =>
        WallTime.Parse(time ?? "", GetTimeZone(request)) is { } moved
            ? await ArticleReadApi.ForwardAsync(
                request.HttpContext,
                HttpMethod.Put,
                $"/articles/{Uri.EscapeDataString(id)}/plans/{Uri.EscapeDataString(plan)}",
                QueryString.Create("time", moved.ToString("O", CultureInfo.InvariantCulture))
            )
            : new Problem("time: give the new time, for example ?time=2026-05-03T12:00:00Z.").ToHttpResult();

    private static async Task<IResult> TakeProposalAsync(string id, string item, string? time, HttpRequest request)
    {
        var at = time is null ? null : WallTime.Parse(time, GetTimeZone(request));
        // An unreadable time must not publish the proposal at once.
        return time is not null && at is null
            ? new Problem("time: give an RFC 3339 time, for example ?time=2026-05-03T12:00:00Z.").ToHttpResult()
            : await ArticleReadApi.ForwardAsync(
                request.HttpContext,
                HttpMethod.Post,
                $"/articles/{Uri.EscapeDataString(id)}/proposals/{Uri.EscapeDataString(item)}",
                at is null
                    ? QueryString.Empty
                    : QueryString.Create("time", at.Value.ToString("O", CultureInfo.InvariantCulture))
            );
    }

    private static async Task<IResult> AddNoteAsync(string id, HttpRequest request, ArticleEditSender sender)
    {
        var note = await RequestBody.ReadJsonAsync<NoteRequest>(request);
        if (ArticleNotes.IsCut(note.Value) && UnknownFields.NoteSkipped(request.HttpContext, ["text"]) is { } cut)
            return cut.ToHttpResult();
        return note.Ok ? await sender.AddNoteAsync(id, request, note.Value) : note.Problem.ToHttpResult();
    }

    private static async Task<Result<EditRequest>> ReadEditAsync(HttpRequest request) =>
        (await RequestBody.ReadBytesAsync(request)).Then(body => EditRequest.Parse(body, GetTimeZone(request)));

    private static TimeZoneInfo GetTimeZone(HttpRequest request) =>
        request.HttpContext.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value.FindZone();
}
