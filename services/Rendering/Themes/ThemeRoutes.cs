using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Outside;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Themes.Checks;
using Broadsheet.Site;
using Broadsheet.Site.Design;
using Broadsheet.Themes;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Themes;

/// <summary>Registers themes, and serves their assets and the uploaded fonts.</summary>
internal static class ThemeRoutes
{
    private const string Remedy = "Correct the theme and upload it again, or choose another under Settings, Design.";

    public static void AddThemes(this WebApplicationBuilder builder)
    {
        builder.AddDesignFileClient();
        builder.Services.AddSingleton<DesignFiles>().AddSingleton<ThemeWorkspace>().AddJob<ThemeCatalog>();
        builder.Services.AddSingleton<ISiteRecordListener>(services => services.GetRequiredService<ThemeCatalog>());
        builder.AddOutsideService(
            new("theme", services => services.GetRequiredService<ThemeCatalog>().Problem, Remedy)
        );
    }

    public static void MapThemes(this RouteGroupBuilder pages)
    {
        pages.AddEndpointFilter(RequireThemeAsync);
        pages.MapMethods(ThemePaths.AssetRoot + "/{folder}/{**name}", PageRoutes.Reading, ServeAssetAsync);
        pages.MapMethods(ThemePaths.ScriptRoot + "/{folder}/{**name}", PageRoutes.Reading, ServeAssetAsync);
        pages.MapMethods(UploadedFont.Root + "{id}", PageRoutes.Reading, ServeFontAsync);
        pages.MapMethods(TermPictures.Route, PageRoutes.Reading, ServeTermPictureAsync);
    }

    private static async ValueTask<object?> RequireThemeAsync(
        EndpointFilterInvocationContext invocation,
        EndpointFilterDelegate next
    )
    {
        var services = invocation.HttpContext.RequestServices;
        var workspace = services.GetRequiredService<ThemeWorkspace>();
        if (workspace.IsEnabled && workspace.Refresh() is [_, ..] errors)
            return PageResponse.FromThemeErrors(errors);
        await services.GetRequiredService<ThemeCatalog>().WaitAsync();
        return await next(invocation);
    }

    public static async Task<ThemeReport> CheckAsync(HttpRequest request, IOptions<SiteOptions> site)
    {
        var package = (await LimitedBody.ReadAsync(request, ThemeZip.MaxBytes, "")).Then(ThemeZip.Read);
        return package.Ok ? ThemeChecker.CheckFor(site.Value, package.Value) : new([package.Problem.Detail], []);
    }

    public static ThemeReport TrySettings(ThemeTrial trial, IOptions<SiteOptions> site) =>
        ThemeChecker.CheckSettings(trial, site.Value);

    private static async Task<PageResponse> ServeAssetAsync(
        string folder,
        string? name,
        HttpContext context,
        DesignFiles files,
        IOptions<SiteOptions> site
    )
    {
        var path = ThemePaths.Assets + name;
        // On the newsroom's origin, a script could act as an editor who is signed in.
        var isAllowed =
            !ThemePaths.IsScript(path)
            || (
                site.Value.NewsroomAddress is not null && context.Request.Path.StartsWithSegments(ThemePaths.ScriptRoot)
            );
        if (
            !isAllowed
            || files.FindVersion(folder.Split('.')[0]) is not { } version
            || !version.Files.ContainsKey(path)
        )
            return await NotFoundAsync(context);
        var response = Serve(await files.ReadAsync(version, path, context.RequestAborted), path);
        // Cached pages outlive an upgrade of a shipped theme. Nobody stores this response: the hash is not its own.
        var isLasting = folder == version.GetAssetFolder() && response.Status == StatusCodes.Status200OK;
        return isLasting
            ? response with
            {
                Tags = [PageTags.ForTheme(version.Id)],
            }
            : response with
            {
                CacheControl = null,
            };
    }

    private static async Task<PageResponse> ServeFontAsync(string id, HttpContext context, DesignFiles files) =>
        files.HasFont(id) ? Serve(await files.ReadAsync(id, context.RequestAborted), id) : await NotFoundAsync(context);

    private static async Task<PageResponse> ServeTermPictureAsync(HttpContext context, IOptions<SiteOptions> site) =>
        TermPictures.FindByPath(site.Value.GetTaxonomy(), context.Request.Path.Value) is { } file
            ? Serve(file.Content, file.Path)
            : await NotFoundAsync(context);

    private static PageResponse Serve(Result<byte[]> content, string path) =>
        content.Ok
            ? new(StatusCodes.Status200OK, ThemePaths.FindMediaType(path)!, content.Value)
            {
                CacheControl = PageResponse.Immutable,
            }
            : new(StatusCodes.Status503ServiceUnavailable, "text/plain", []) { RetryAfter = 5 };

    private static Task<PageResponse> NotFoundAsync(HttpContext context) =>
        context.RequestServices.GetRequiredService<MessagePages>().NotFoundAsync(context.RequestAborted);
}
