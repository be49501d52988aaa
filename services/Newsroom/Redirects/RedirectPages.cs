using System.Globalization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Redirects;

/// <summary>The pages of the redirect table, and their forms.</summary>
internal sealed class RedirectPages(IngestionClient api, AuditLog audit, Actor actor, HttpContext context, UiText text)
{
    public const string Url = "/newsroom/redirects";

    private static readonly FormLimit FileLimit = new(16_000_000, TakesFile: true);

    public static void Map(RouteGroupBuilder pages)
    {
        var group = pages.MapGroup("/redirects").Require(Permissions.Administer);
        group.MapGet("", (RedirectPages page) => page.ShowListAsync());
        group.MapPost("", (RedirectPages page) => page.SaveAsync(null));
        group.MapGet("/csv", (IngestionClient api, HttpContext context) =>
            api.Redirects.ExportAsync(context, PageResults.Error)
        );
        group.MapPost("/csv", (RedirectPages page) => page.ImportAsync());
        group.MapGet("/{id}", (string id, RedirectPages page) => page.ShowAsync(id));
        group.MapPost("/{id}", (string id, RedirectPages page) => page.SaveAsync(id));
        group.MapPost("/{id}/delete", (string id, RedirectPages page) => page.DeleteAsync(id)).AllowDiskReserve();
    }

    private async Task<IResult> ShowListAsync(
        RedirectForm? form = null,
        Problem? problem = null,
        RedirectImportReport? report = null
    )
    {
        var query = context.Request.Query;
        var list = await api.Redirects.ListAsync(query["q"].ToString(), query["after"].ToString());
        if (!list.Ok)
            return PageResults.Error(problem ?? list.Problem);
        var saved = query["saved"] is [{ } id] ? await api.Redirects.FindAsync(id) : default;
        return PageResults.RenderForm<RedirectTablePage>(
            new
            {
                List = list.Value,
                Search = query["q"].ToString(),
                Form = form ?? new(),
                Saved = saved.Value,
                IsDeleted = query.ContainsKey("deleted"),
                Report = report,
            },
            problem
        );
    }

    private async Task<IResult> ShowAsync(string id, RedirectForm? form = null, Problem? problem = null)
    {
        var found = await api.Redirects.FindAsync(id);
        if (found.Value is not { } rule)
            return PageResults.Error(found.Problem!);
        if (problem?.Status == StatusCodes.Status412PreconditionFailed)
            problem = new(text["redirects.conflict", rule.To], problem.Status);
        return PageResults.RenderForm<RedirectEditPage>(
            new { Rule = rule, Form = (form ?? new(rule.From, rule.To, rule.Status)) with { Version = rule.Version } },
            problem
        );
    }

    private async Task<IResult> SaveAsync(string? id)
    {
        var fields = await RequestForm.ReadFieldsAsync(context.Request, FormLimit.Fields);
        if (!fields.Ok)
            return PageResults.Error(fields.Problem);
        var form = new RedirectForm(
            fields.Value.GetText("from"),
            fields.Value.GetText("to"),
            fields.Value.GetText("status") == "302" ? 302 : 301,
            GetVersion(fields.Value)
        );
        var saved = await api.Redirects.SaveAsync(id, form.From, form.To, form.Status, form.Version);
        if (!saved.Ok)
            return id is null ? await ShowListAsync(form, saved.Problem) : await ShowAsync(id, form, saved.Problem);
        var rule = saved.Value;
        await audit.RecordAsync(actor, "redirect.saved", $"{rule.From} → {rule.To}", $"{Url}/{rule.Id}");
        return Results.Redirect($"{Url}?saved={rule.Id}");
    }

    private async Task<IResult> DeleteAsync(string id)
    {
        var fields = await RequestForm.ReadFieldsAsync(context.Request, FormLimit.Fields);
        var found = fields.Ok ? await api.Redirects.FindAsync(id) : fields.Problem;
        if (!found.Ok)
            return PageResults.Error(found.Problem);
        if (await api.Redirects.DeleteAsync(id, GetVersion(fields.Value!)) is { } problem)
            return await ShowAsync(id, problem: problem);
        await audit.RecordAsync(actor, "redirect.deleted", $"{found.Value.From} → {found.Value.To}");
        return Results.Redirect(Url + "?deleted");
    }

    private async Task<IResult> ImportAsync()
    {
        var fields = await RequestForm.ReadFieldsAsync(context.Request, FileLimit);
        if (fields.Value?.Files["file"] is not { Length: > 0 } file)
            return await ShowListAsync(problem: fields.Problem ?? new Problem(text["redirects.noFile"]).At("file"));
        var report = await api.Redirects.ImportAsync(file.OpenReadStream());
        if (report.Ok)
            await audit.RecordAsync(actor, "redirect.imported", file.FileName, Url);
        return await ShowListAsync(problem: report.Problem, report: report.Value);
    }

    private static int GetVersion(IFormCollection fields) =>
        int.TryParse(fields.GetText("version"), CultureInfo.InvariantCulture, out var version) ? version : 0;
}
