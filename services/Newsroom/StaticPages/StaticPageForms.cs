using System.Globalization;
using System.Text.Json;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.StaticPages;

/// <summary>The newsroom's pages for static pages, and their forms. A rejected form comes back with its text.</summary>
internal sealed class StaticPageForms(
    IngestionClient api,
    AuditLog audit,
    Actor actor,
    HttpContext context,
    UiText text
)
{
    public const string Url = "/newsroom/pages";

    // The longest body, in a script whose letters take nine bytes each when they are percent-encoded.
    private static readonly FormLimit TextLimit = new(6_000_000);

    private static readonly StaticPageReport Blank = new()
    {
        Id = "",
        Path = "",
        Url = "",
        Title = "",
        Language = "",
        IsDraft = true,
    };

    public static void Map(RouteGroupBuilder pages)
    {
        var group = pages.MapGroup("/pages").Require(Permissions.Publish);
        group.MapGet("", (StaticPageForms forms) => forms.ShowListAsync());
        group.MapGet("/new", (StaticPageForms forms) => forms.RenderAsync(Blank, Blank));
        group.MapPost("/new", (StaticPageForms forms) => forms.ReadFormAsync(fields => forms.SaveAsync(null, fields)));
        group.MapGet("/{id}/edit", (string id, StaticPageForms forms) => forms.ShowAsync(id));
        group.MapPost("/{id}/edit", (string id, StaticPageForms forms) =>
            forms.ReadFormAsync(fields => forms.SaveAsync(id, fields))
        );
        group.MapPost("/{id}/move", (string id, StaticPageForms forms) =>
            forms.ReadFormAsync(fields => forms.MoveAsync(id, fields))
        );
        group.MapPost("/{id}/merge", (string id, StaticPageForms forms) =>
            forms.ReadFormAsync(fields => forms.RemoveAsync(id, fields, isMerge: true))
        );
        group.MapPost("/{id}/delete", (string id, StaticPageForms forms) =>
            forms.ReadFormAsync(fields => forms.RemoveAsync(id, fields, isMerge: false))
        );
    }

    /// <summary>The URL of an action on a page.</summary>
    public static string GetUrl(string id, string action) => $"{Url}/{Uri.EscapeDataString(id)}/{action}";

    private async Task<IResult> ReadFormAsync(Func<IFormCollection, Task<IResult>> handle)
    {
        var fields = await RequestForm.ReadFieldsAsync(context.Request, TextLimit);
        return fields.Ok ? await handle(fields.Value) : PageResults.Error(fields.Problem);
    }

    private async Task<IResult> ShowListAsync()
    {
        var list = await api.Pages.ListAsync();
        return list.Ok
            ? PageResults.Render<StaticPagesPage>(new { List = list.Value, Query = context.Request.Query })
            : PageResults.Error(list.Problem);
    }

    private async Task<IResult> ShowAsync(string id, Problem? problem = null)
    {
        var page = await api.Pages.FindAsync(id);
        return page.Ok ? await RenderAsync(page.Value, page.Value, problem) : PageResults.Error(page.Problem);
    }

    private async Task<IResult> RenderAsync(StaticPageReport stored, StaticPageReport form, Problem? problem = null) =>
        PageResults.Render<StaticPageEditPage>(
            new
            {
                Stored = stored,
                Form = form,
                Others = stored.Id is "" ? [] : (await api.Pages.ListAsync()).Value?.Pages ?? [],
                Error = problem?.Detail,
                IsSaved = problem is null && (stored.Changes is not null || context.Request.Query.ContainsKey("saved")),
            },
            problem?.Status ?? StatusCodes.Status200OK
        );

    private async Task<IResult> SaveAsync(string? id, IFormCollection fields)
    {
        var form = Blank with
        {
            Path = fields.GetText("path"),
            Title = fields.GetText("title"),
            Standfirst = fields.GetText("standfirst"),
            Body = fields.GetText("body").ReplaceLineEndings("\n"),
            Language = fields.GetText("language"),
            Pictures = ReadPictures(fields.GetText("pictures")),
            IsDraft = fields.GetText("state") != "published",
            IsHidden = !fields.ContainsKey("inFooter"),
            Version = GetVersion(fields),
        };
        var saved = await api.Pages.SaveAsync(
            id,
            new()
            {
                Path = form.Path,
                Title = form.Title,
                Standfirst = form.Standfirst,
                Body = form.Body,
                Language = form.Language,
                Pictures = form.Pictures,
                IsDraft = form.IsDraft,
                IsHidden = form.IsHidden,
            },
            form.Version
        );
        if (saved.Value is not { } page)
            return await ShowRejectedAsync(id, form, saved.Problem!);
        var action = page.IsDraft ? "page.drafted" : "page.published";
        await audit.RecordAsync(actor, action, page.Title, GetUrl(page.Id, "edit"));
        return page.Changes is [_, ..]
            ? await RenderAsync(page, page)
            : Results.Redirect(GetUrl(page.Id, "edit") + "?saved");
    }

    private async Task<IResult> ShowRejectedAsync(string? id, StaticPageReport form, Problem problem)
    {
        // A page that was renamed or deleted meanwhile can be saved as a new one.
        if (id is null || problem.Status == StatusCodes.Status404NotFound)
            return await RenderAsync(Blank, form with { Version = 0 }, problem);
        var stored = (await api.Pages.FindAsync(id)).Value;
        return stored is not null && problem.Status == StatusCodes.Status412PreconditionFailed
            ? await RenderAsync(
                stored,
                form with
                {
                    Version = stored.Version,
                },
                problem with
                {
                    Detail = text["pages.conflict"],
                }
            )
            : await RenderAsync(stored ?? form with { Id = id, IsDraft = true }, form, problem);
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
        var (outcome, subject) = isMerge ? ("merged", $"/{id} → /{into}") : ("deleted", "/" + id);
        await audit.RecordAsync(actor, "page." + outcome, subject.Replace('.', '/'));
        return Results.Redirect($"{Url}?{outcome}");
    }

    // Only the editor's script sends them. Without them the page keeps its pictures.
    private static List<Picture>? ReadPictures(string json)
    {
        try
        {
            return json is "" ? null : JsonSerializer.Deserialize<List<Picture>>(json, JsonDefaults.Options);
        }
        catch (JsonException exception)
        {
            throw new BadHttpRequestException("The field pictures is not a list of pictures.", exception);
        }
    }

    private static int GetVersion(IFormCollection fields) =>
        int.TryParse(fields.GetText("version"), CultureInfo.InvariantCulture, out var version) ? version : 0;
}
