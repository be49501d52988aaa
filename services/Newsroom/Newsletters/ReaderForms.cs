using System.IO.Compression;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>The administrators' pages for readers. Neither their URLs nor the audit log have an address.</summary>
internal sealed class ReaderForms(
    AudienceClient audience,
    AuditLog audit,
    Actor actor,
    HttpContext context,
    UiText text
)
{
    public const string Url = NewsletterRoutes.Url + "/readers";

    private static readonly FormLimit FileLimit = new(ReaderImportReport.MaxBytes, TakesFile: true);

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", (string? done, ReaderForms forms) => forms.ShowAsync("", done));
        group.MapPost("", (IFormCollection form, ReaderForms forms) => forms.ShowAsync(form.GetText("q")));
        group.MapGet("/csv", (ReaderForms forms) => forms.ExportAsync());
        group.MapGet("/import", () => PageResults.Render<ReaderImportPage>());
        group.MapPost("/import", (ReaderForms forms) => forms.ImportAsync());
        group.MapPost("/{id}/block", (string id, AudienceClient audience, ReaderForms forms) =>
            forms.FinishAsync(audience.SetBlockedAsync(id, true), "blocked")
        );
        group.MapPost("/{id}/unblock", (string id, AudienceClient audience, ReaderForms forms) =>
            forms.FinishAsync(audience.SetBlockedAsync(id, false), "unblocked")
        );
        group.MapPost("/{id}/erase", (string id, AudienceClient audience, ReaderForms forms) =>
            forms.FinishAsync(audience.EraseReaderAsync(id), "erased")
        );
    }

    // The page of a dry run carries the list, so that nobody chooses the file twice and no server keeps it.
    private static string Pack(byte[] list)
    {
        using var packed = new MemoryStream();
        using (var zip = new GZipStream(packed, CompressionLevel.Fastest))
            zip.Write(list);
        return Convert.ToBase64String(packed.ToArray());
    }

    private static async Task<byte[]> ReadListAsync(IFormCollection form)
    {
        var buffer = new byte[ReaderImportReport.MaxBytes + 1];
        try
        {
            await using var list = form.Files["file"]?.OpenReadStream()
                ?? new GZipStream(
                    new MemoryStream(Convert.FromBase64String(form.GetText("list"))),
                    CompressionMode.Decompress
                );
            return buffer[..await list.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false)];
        }
        catch (Exception exception) when (exception is FormatException or InvalidDataException)
        {
            return [];
        }
    }

    private async Task<IResult> ShowAsync(string search, string? done = null)
    {
        var (overview, found) = (
            await audience.ReadOverviewAsync(hasCharts: true),
            await audience.SearchReadersAsync(search)
        );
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

    private async Task<IResult> ImportAsync()
    {
        var fields = await RequestForm.ReadFieldsAsync(context.Request, FileLimit);
        if (fields.Value is not { } form)
            return PageResults.Render<ReaderImportPage>(new { Error = fields.Problem!.Detail }, fields.Problem.Status);
        var (list, newsletter, isDryRun) = (
            await ReadListAsync(form),
            form.GetText("newsletter"),
            !form.ContainsKey("import")
        );
        var report = list is []
            ? new Problem(text["readers.noFile"])
            : await audience.ImportAsync(list, newsletter, isDryRun);
        if (report.Ok && !isDryRun)
            await audit.RecordAsync(actor, "readers.imported", newsletter, Url);
        return PageResults.Render<ReaderImportPage>(
            new
            {
                Report = report.Value,
                Error = report.Problem?.Detail,
                Newsletter = newsletter,
                isDryRun,
                List = report.Ok && (isDryRun || report.Value.Remaining > 0) ? Pack(list) : null,
            },
            report.Problem?.Status ?? StatusCodes.Status200OK
        );
    }

    private async Task<IResult> FinishAsync(Task<Problem?> change, string act)
    {
        if (await change is { } problem)
            return PageResults.Error(problem);
        await audit.RecordAsync(actor, "readers." + act, url: Url);
        return Results.Redirect($"{Url}?done={act}");
    }
}
