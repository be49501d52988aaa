using Broadsheet.Contracts;
using Broadsheet.Ingestion.Access;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>The operators' page about API keys, and its forms.</summary>
internal static class KeyRoutes
{
    private const string KeysPath = "/ops/keys";

    /// <summary>Maps the pages into the group that requires a session.</summary>
    public static void MapKeyPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/keys", ListAsync);
        pages.MapPost("/keys/add", AddAsync);
        pages.MapPost("/keys/{id}/remove", RemoveAsync);
    }

    private static Task<IResult> ListAsync(HttpContext context, ApiKeyService keys) =>
        RenderKeysAsync(
            context,
            keys,
            notice: context.Request.Query["done"] == "remove" ? "The key was removed." : null
        );

    private static async Task<IResult> AddAsync(HttpContext context, ApiKeyService keys)
    {
        var form = OpsRoutes.GetForm(context);
        var scopes = form["scope"].OfType<string>().ToList();
        var sections = form["sections"]
            .ToString()
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var added = await keys.AddAsync(
            form["label"],
            scopes,
            sections is [] ? null : sections,
            SourcePolicyFields.Read(form),
            context.RequestAborted
        );
        return await RenderKeysAsync(
            context,
            keys,
            added: added.Value,
            problem: added.Problem,
            rejected: added.Ok ? null : form
        );
    }

    private static async Task<IResult> RemoveAsync(string id, HttpContext context, ApiKeyService keys) =>
        await keys.RemoveAsync(id, context.RequestAborted) is { } problem
            ? await RenderKeysAsync(context, keys, problem: problem)
            : Results.Redirect(KeysPath + "?done=remove");

    private static async Task<IResult> RenderKeysAsync(
        HttpContext context,
        ApiKeyService keys,
        NewKey? added = null,
        string? notice = null,
        Problem? problem = null,
        IFormCollection? rejected = null
    )
    {
        var all = await keys.ListAsync(context.RequestAborted);
        var site = context.RequestServices.GetRequiredService<IOptions<SiteOptions>>();
        var view = KeysView.List(
            all,
            added,
            OpsRoutes.GetFormToken(context),
            notice,
            problem?.Detail,
            rejected ?? FormCollection.Empty
        );
        return OpsRoutes.RenderPage(
            site,
            "Keys",
            view,
            OpsRoutes.GetFormToken(context),
            problem?.Status ?? StatusCodes.Status200OK
        );
    }
}
