using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>The pages of fronts. Every action is a form; the script only sends it without leaving the page.</summary>
internal static class FrontRoutes
{
    public static void AddFronts(this WebApplicationBuilder builder) =>
        builder.Services.AddScoped<FrontOverviews>().AddScoped<FrontActions>().AddScoped<BlockForms>();

    public static void MapFronts(this RouteGroupBuilder pages)
    {
        var fronts = pages.MapGroup("/fronts").Require(Permissions.Publish);
        fronts.MapGet("", ShowListAsync);
        fronts.MapGet("/{id}", ShowFrontAsync);
        fronts.MapPost("/{id}", ActAsync);
        fronts.MapGet("/{id}/slots/{article}", ShowSlotAsync);
        fronts.MapGet("/{id}/blocks", (string id, string? source, string? key, BlockForms forms) =>
            forms.ShowAsync(id, source, key)
        );
        fronts
            .MapPost("/{id}/blocks", (string id, IFormCollection fields, BlockForms forms) =>
                forms.SubmitAsync(id, fields)
            )
            .WithPlainField("key");
        fronts.MapGet("/{id}/preview", PreviewAsync);
    }

    private static async Task<IResult> ShowListAsync(FrontOverviews overviews)
    {
        var list = await overviews.ListAsync();
        return list.Ok ? PageResults.Render<FrontListPage>(new { List = list.Value }) : PageResults.Error(list.Problem);
    }

    private static async Task<IResult> ShowFrontAsync(
        string id,
        string? q,
        string? done,
        string? article,
        FrontOverviews overviews
    )
    {
        var front = await overviews.ReadAsync(id, q ?? "");
        return front.Ok
            ? PageResults.Render<FrontPage>(
                new
                {
                    Overview = front.Value,
                    Done = done,
                    DoneArticle = article,
                }
            )
            : PageResults.Error(front.Problem);
    }

    private static async Task<IResult> ShowSlotAsync(string id, string article, FrontOverviews overviews, UiText text)
    {
        var front = await overviews.ReadAsync(id, null);
        return front.Value?.FindRow(article)?.Slot is not null
            ? PageResults.Render<FrontSlotPage>(new { Overview = front.Value, ArticleId = article })
            : PageResults.Error(front.Problem ?? new(text["fronts.error.noSlot"], StatusCodes.Status404NotFound));
    }

    private static async Task<IResult> ActAsync(
        string id,
        IFormCollection fields,
        FrontActions actions,
        FrontOverviews overviews
    )
    {
        var form = FrontForm.Read(fields);
        var done = await actions.ExecuteAsync(id, form);
        if (done.Problem is not { } problem)
        {
            (string Name, string Value)[] values =
            [
                ("done", form.Action),
                ("article", form.Article),
                ("q", form.Words),
            ];
            var query = values
                .Where(pair => pair.Value.Length > 0)
                .ToDictionary(pair => pair.Name, string? (pair) => pair.Value);
            return Results.Redirect(FrontLinks.GetUrl(id) + QueryString.Create(query));
        }
        var isEdit = form.Action == "edit";
        var front = await overviews.ReadAsync(id, isEdit ? null : form.Words);
        if (!front.Ok)
            return PageResults.Error(front.Problem);
        if (isEdit)
            return Reject<FrontSlotPage>(
                problem,
                new
                {
                    Overview = front.Value,
                    ArticleId = form.Article,
                    Rejected = form,
                }
            );
        return Reject<FrontPage>(problem, new { Overview = front.Value, Rejected = form });
    }

    // These pages take the whole problem, because they show more for a conflict.
    private static RejectedForm Reject<T>(Problem problem, object parameters)
        where T : IComponent
    {
        return new(problem, message =>
        {
            var all = new RouteValueDictionary(parameters) { ["Problem"] = problem with { Detail = message } };
            return new RazorComponentResult<T>(all) { StatusCode = problem.Status, PreventStreamingRendering = true };
        });
    }

    private static async Task<IResult> PreviewAsync(string id, int? launch, IngestionClient api, HttpResponse response)
    {
        var preview = await api.Fronts.PreviewAsync(id, launch);
        if (!preview.Ok)
            return PageResults.Error(preview.Problem);
        response.Headers[PageHeaderNames.InlineStyles] = string.Join(' ', preview.Value.Styles);
        response.Headers[PageHeaderNames.InlineScripts] = string.Join(' ', preview.Value.Scripts);
        return Results.Content(preview.Value.Html, "text/html; charset=utf-8");
    }
}
