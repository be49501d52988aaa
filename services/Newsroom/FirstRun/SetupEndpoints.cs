using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.FirstRun;

/// <summary>The page and forms behind <see cref="SetupChecklist"/>.</summary>
internal static class SetupEndpoints
{
    public static void MapSetup(this IEndpointRouteBuilder pages)
    {
        pages.MapGet("/setup", (string? done) => PageResults.Render<SetupPage>(new { done }));
        pages.MapPost("/setup/source", AddSourceAsync);
        pages.MapPost("/setup/zone", SetZoneAsync);
        pages.MapGet("/setup/samples", (IngestionClient api) => ShowSamplesAsync(api));
        pages.MapPost("/setup/samples", RemoveSamplesAsync).AllowDiskReserve();
        pages.MapPost("/setup/dismiss", async (Actor actor, DocumentCollection<Person> people) =>
        {
            await people.EditAsync(actor.Id, person => person with { IsChecklistHidden = true });
            return Results.Redirect("/newsroom");
        });
    }

    private static async Task<IResult> SetZoneAsync(
        IFormCollection form,
        IngestionClient api,
        Actor actor,
        AuditLog audit
    )
    {
        var current = await api.Settings.ReadAsync();
        var changed = current.Ok
            ? await api.Settings.ChangeAsync(new() { ["timeZone"] = form.GetText("zone") }, current.Value.Version)
            : current;
        if (!changed.Ok)
            return PageResults.Error(changed.Problem);
        await audit.RecordAsync(actor, "settings.changed", null, "/newsroom/settings/history");
        return Results.Redirect(
            form.GetText("draft") is { Length: > 0 } id ? $"/newsroom/drafts/{Uri.EscapeDataString(id)}" : "/newsroom"
        );
    }

    private static async Task<IResult> AddSourceAsync(
        IFormCollection form,
        IngestionClient api,
        Actor actor,
        AuditLog audit
    )
    {
        var added = await api.Operations.AddSourceAsync(form.GetText("address"), form.ContainsKey("review"));
        if (!added.Ok)
            return PageResults.RenderForm<SetupPage>(new { Typed = form }, added.Problem);
        await audit.RecordAsync(actor, "source.added", added.Value.Name);
        return Results.Redirect("/newsroom/setup?done=sourceAdded");
    }

    private static async Task<IResult> ShowSamplesAsync(IngestionClient api, Problem? failure = null)
    {
        var samples = await api.Operations.ListSamplesAsync();
        return samples.Ok
            ? PageResults.RenderForm<SamplesPage>(new { Samples = samples.Value }, failure)
            : PageResults.Error(failure ?? samples.Problem);
    }

    private static async Task<IResult> RemoveSamplesAsync(
        IFormCollection form,
        IngestionClient api,
        Actor actor,
        AuditLog audit
    )
    {
        var includeEdited = form.ContainsKey("edited");
        var removed = await api.Operations.RemoveSamplesAsync(includeEdited);
        if (!removed.Ok)
            return await ShowSamplesAsync(api, removed.Problem);
        if (removed.Value is not { Articles: 0, Files: [] })
            await audit.RecordAsync(actor, "samples.removed");
        return removed.Value.WaitingFor.Count == 0
            ? Results.Redirect("/newsroom/setup?done=samplesRemoved")
            : PageResults.Render<SamplesPage>(
                new { Samples = removed.Value, IncludesEdited = includeEdited },
                StatusCodes.Status202Accepted
            );
    }
}
