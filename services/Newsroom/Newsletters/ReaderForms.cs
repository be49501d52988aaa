using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>The administrators' pages for readers. Neither their URLs nor the audit log have an address.</summary>
internal sealed class ReaderForms(AudienceClient audience, AuditLog audit, Actor actor, HttpContext context)
{
    public const string Url = NewsletterRoutes.Url + "/readers";

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", (string? done, ReaderForms forms) => forms.ShowAsync("", done));
        group
            .MapPost("", (IFormCollection form, ReaderForms forms) => forms.ShowAsync(form.GetText("q")))
            .AllowDiskReserve();
        group.MapGet("/csv", (ReaderForms forms) => forms.ExportAsync());
        group.MapGet("/import", () => PageResults.Render<ReaderImportPage>());
        group.MapPost("/import", (ReaderImportForm form) => form.ImportAsync()).RequireSpareDisk();
        group
            .MapPost("/{id}/block", (string id, AudienceClient audience, ReaderForms forms) =>
                forms.FinishAsync(audience.SetBlockedAsync(id, true), "blocked")
            )
            .AllowDiskReserve();
        group.MapPost("/{id}/unblock", (string id, AudienceClient audience, ReaderForms forms) =>
            forms.FinishAsync(audience.SetBlockedAsync(id, false), "unblocked")
        );
        group
            .MapPost("/{id}/erase", (string id, AudienceClient audience, ReaderForms forms) =>
                forms.FinishAsync(audience.EraseReaderAsync(id), "erased")
            )
            .AllowDiskReserve();
    }

    private async Task<IResult> ShowAsync(string search, string? done = null)
    {
        var overview = search == "" ? await audience.ReadOverviewAsync(hasCharts: true) : default;
        var found = await audience.SearchReadersAsync(search);
        return (overview.Problem ?? found.Problem) is { } problem
            ? PageResults.Error(problem)
            : PageResults.Render<ReadersPage>(
                new
                {
                    Overview = overview.Value,
                    Readers = found.Value,
                    search,
                    done,
                }
            );
    }

    private async Task ExportAsync()
    {
        await audit.RecordAsync(actor, "readers.exported", url: Url);
        await audience.ExportAsync(context, PageResults.Error);
    }

    private async Task<IResult> FinishAsync(Task<Problem?> change, string act)
    {
        if (await change is { } problem)
            return PageResults.Error(problem);
        await audit.RecordAsync(actor, "readers." + act, url: Url);
        return Results.Redirect($"{Url}?done={act}");
    }
}
