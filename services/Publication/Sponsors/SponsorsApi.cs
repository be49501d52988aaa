using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Broadsheet.Publication.Reads;
using Broadsheet.Site.Sponsors;

namespace Broadsheet.Publication.Sponsors;

/// <summary>Endpoints of sponsors.</summary>
internal static class SponsorsApi
{
    public static void MapSponsors(this RouteGroupBuilder api)
    {
        var all = api.MapGroup("/site/sponsors");
        all.MapGet("", (SponsorEditor editor, CancellationToken cancellation) => editor.ListAsync(cancellation))
            .Paged(new HostPaging(Key: "sponsor.id"))
            .WithSummary("List the sponsors with their views and clicks")
            .WithDescription(
                "Those that run today come first, and each group is sorted by name. The counts cover the last "
                    + $"{ReadStore.KeptDays} days."
            );
        all.MapPost("", (HttpRequest request, SponsorEditor editor) => SaveAsync(null, request, editor))
            .Audit("sponsor.saved", (SponsorReport saved) => saved.Sponsor.Name)
            .WithSummary("Add a sponsor")
            .WithDescription(
                "Upload its picture to `POST /api/media` first. A section that the site does not have is accepted, and "
                    + "named in `unknownSections`. A site can have 1,000 sponsors, and then responds with 409."
            )
            .Accepts<Sponsor>("application/json")
            .SendsETag()
            .Produces<SponsorReport>(201)
            .ProducesProblem(400)
            .ProducesProblem(409);
        var one = all.MapGroup("/{id}").ProducesProblem(404);
        one.MapGet("", async (string id, SponsorEditor editor, CancellationToken cancellation) =>
                Respond(await editor.FindAsync(id, cancellation))
            )
            .WithSummary("Read a sponsor")
            .WithDescription(
                "The response also tells whether it runs today, and has its views and clicks of the last "
                    + $"{ReadStore.KeptDays} days."
            )
            .SendsETag()
            .Produces<SponsorReport>();
        one.MapPut("", (string id, HttpRequest request, SponsorEditor editor) => SaveAsync(id, request, editor))
            .Audit("sponsor.saved", (SponsorReport saved) => saved.Sponsor.Name)
            .WithSummary("Replace a sponsor")
            .WithDescription("Fields that you leave out are reset. The id stays, and so do the views and clicks.")
            .WithMetadata(ApiParameter.IfMatch)
            .Accepts<Sponsor>("application/json")
            .SendsETag()
            .Produces<SponsorReport>()
            .ProducesProblem(400);
        one.MapDelete("", DeleteAsync)
            .Audit("sponsor.deleted")
            .WithSummary("Delete a sponsor")
            .WithDescription("Its views and clicks can no longer be read. To keep them, set `lastDay` instead.")
            .WithMetadata(ApiParameter.IfMatch)
            .Produces(204);
    }

    private static async Task<IResult> SaveAsync(string? id, HttpRequest request, SponsorEditor editor)
    {
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } version)
            return EntityVersion.Unreadable.ToHttpResult();
        var sent = await RequestBody.ReadJsonAsync<Sponsor>(request);
        if (
            sent.Value?.Id is { Length: > 0 } given
            && given != id
            && UnknownFields.NoteSkipped(request.HttpContext, ["id"]) is { } skipped
        )
            return skipped.ToHttpResult();
        var saved = sent.Ok
            ? await editor.SaveAsync(
                id,
                sent.Value,
                version > 0 ? version : null,
                request.HttpContext.RequestAborted,
                Idempotency.FindId(request.HttpContext)
            )
            : sent.Problem;
        return Respond(saved, isNew: id is null);
    }

    private static async Task<IResult> DeleteAsync(string id, HttpRequest request, SponsorEditor editor)
    {
        var found = await editor.FindAsync(id, request.HttpContext.RequestAborted);
        ApiAudit.NameSubject(request, found.Value?.Sponsor.Name);
        var problem = EntityVersion.Parse(request.Headers.IfMatch) is { } version
            ? await editor.DeleteAsync(id, version > 0 ? version : null, request.HttpContext.RequestAborted)
            : EntityVersion.Unreadable;
        return problem is null ? TypedResults.NoContent() : problem.ToHttpResult();
    }

    private static IResult Respond(Result<SponsorReport> result, bool isNew = false)
    {
        if (!result.Ok)
            return result.Problem.ToHttpResult();

        return isNew
            ? TypedResults.Created($"/api/site/sponsors/{result.Value.Sponsor.Id}", result.Value)
            : TypedResults.Ok(result.Value);
    }
}
