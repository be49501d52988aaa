using System.Globalization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.StaticPages;

/// <summary>Lists, orders and removes static pages, and leads to their drafts.</summary>
internal sealed class StaticPageForms(
    IngestionClient api,
    PageDrafts drafts,
    DraftWorkflow workflow,
    AuditLog audit,
    Actor actor,
    HttpContext context,
    IOptions<SiteOptions> site
)
{
    public const string Url = "/newsroom/pages";

    public static void Map(RouteGroupBuilder pages)
    {
        var group = pages.MapGroup("/pages").Require(Permissions.Publish);
        group.MapGet("", (StaticPageForms forms) => forms.ShowListAsync());
        group.MapMethods("/new", [HttpMethods.Get, HttpMethods.Post], (StaticPageForms forms) => forms.OpenAsync(null));
        group.MapGet("/{id}/edit", (string id, StaticPageForms forms) => forms.OpenAsync(id));
        group.MapGet("/{id}/remove", (string id, StaticPageForms forms) => forms.ShowAsync(id));
        group.MapPost("/{id}/move", (string id, StaticPageForms forms) =>
            forms.ReadFormAsync(fields => forms.MoveAsync(id, fields))
        );
        group.MapPost("/{id}/merge", (string id, StaticPageForms forms) =>
            forms.ReadFormAsync(fields => forms.RemoveAsync(id, fields, isMerge: true))
        );
        group
            .MapPost("/{id}/delete", (string id, StaticPageForms forms) =>
                forms.ReadFormAsync(fields => forms.RemoveAsync(id, fields, isMerge: false))
            )
            .AllowDiskReserve();
    }

    /// <summary>The URL of an action on a page.</summary>
    public static string GetUrl(string id, string action) => $"{Url}/{Uri.EscapeDataString(id)}/{action}";

    private async Task<IResult> ReadFormAsync(Func<IFormCollection, Task<IResult>> handle)
    {
        var fields = await RequestForm.ReadFieldsAsync(context.Request, FormLimit.Fields);
        return fields.Ok ? await handle(fields.Value) : PageResults.Error(fields.Problem);
    }

    private async Task<IResult> ShowListAsync()
    {
        var list = await api.Pages.ListAsync();
        return list.Ok
            ? PageResults.Render<StaticPagesPage>(
                new
                {
                    List = list.Value,
                    Drafts = await drafts.ListPendingAsync(context.RequestAborted),
                    Query = context.Request.Query,
                }
            )
            : PageResults.Error(list.Problem);
    }

    private async Task<IResult> OpenAsync(string? id)
    {
        var draft = id is null
            ? await workflow.CreateAsync(
                new() { ["language"] = site.Value.Language },
                context.RequestAborted,
                isPage: true
            )
            : await drafts.OpenAsync(id, context.RequestAborted);
        return draft.Ok ? Results.Redirect(draft.Value.GetUrl()) : PageResults.Error(draft.Problem);
    }

    private async Task<IResult> ShowAsync(string id, Problem? problem = null)
    {
        var page = await api.Pages.FindAsync(id);
        if (!page.Ok)
            return PageResults.Error(page.Problem);
        var list = await api.Pages.ListAsync().RequireAsync();
        return PageResults.RenderForm<RemovalPage>(new { Stored = page.Value, Others = list.Pages }, problem);
    }

    private async Task<IResult> MoveAsync(string id, IFormCollection fields)
    {
        var list = await api.Pages.ListAsync();
        if (!list.Ok)
            return PageResults.Error(list.Problem);
        var (ids, direction) = (
            list.Value.Pages.Where(page => !page.IsFile).Select(page => page.Id).ToList(),
            fields.GetText("direction") == "up" ? "up" : "down"
        );
        var (from, to) = (ids.IndexOf(id), ids.IndexOf(id) + (direction == "up" ? -1 : 1));
        if (from < 0 || to < 0 || to >= ids.Count)
            return Results.Redirect(Url);
        (ids[from], ids[to]) = (ids[to], ids[from]);
        if (await api.Pages.SetOrderAsync(ids) is { } problem)
            return PageResults.Error(problem);
        await audit.RecordAsync(actor, "page.ordered", url: Url);
        return Results.Redirect(Url + QueryString.Create(direction, id));
    }

    private async Task<IResult> RemoveAsync(string id, IFormCollection fields, bool isMerge)
    {
        var into = fields.GetText("into");
        var problem = isMerge
            ? await api.Pages.MergeAsync(id, into, GetVersion(fields))
            : await api.Pages.DeleteAsync(id, GetVersion(fields));
        if (problem is not null)
            return await ShowAsync(id, problem);
        await drafts.RemoveAsync(id);
        var (outcome, subject) = isMerge ? ("merged", $"/{id} → /{into}") : ("deleted", "/" + id);
        await audit.RecordAsync(actor, "page." + outcome, subject.Replace('.', '/'));
        return Results.Redirect($"{Url}?{outcome}");
    }

    private static int GetVersion(IFormCollection fields) =>
        int.TryParse(fields.GetText("version"), CultureInfo.InvariantCulture, out var version) ? version : 0;
}
