using Broadsheet.Api;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Publication.Settings;
using Broadsheet.Site.Design;
using Broadsheet.Site.Settings;
using Broadsheet.Themes;

namespace Broadsheet.Publication.Design;

/// <summary>Endpoints for themes and fonts. The settings name those in use, and so keep their history.</summary>
internal static class DesignApi
{
    private static readonly Problem Missing = new("There is no such theme. GET /api/site/themes lists them.", 404);

    public static void MapDesign(this RouteGroupBuilder operators)
    {
        var api = operators.MapGroup("/site");
        api.MapGet("/themes", ListAsync)
            .Paged(new HostPaging())
            .WithSummary("List the shipped themes and the uploaded versions")
            .WithDescription(
                "The shipped themes come first, then the uploads, the newest first. The one that readers get has "
                    + "`isActive`."
            );
        api.MapPost("/themes", UploadAsync)
            .RequireSpareDisk()
            .Audit("theme.uploaded", (ThemeVersion theme) => theme.Manifest.GetTitle())
            .Accepts<byte[]>("application/zip", "*/*")
            .WithSummary("Check and store a theme; readers get it once it is activated")
            .WithDescription(
                $"Send a zip of at most {ThemeZip.MaxBytes / 1_000_000} MB as the body; the same files give the same "
                    + "version. If it fails the check, status 400 has one error on each line of `detail`. A site keeps "
                    + "200 versions, and then responds with 409."
            )
            .Produces<ThemeVersion>(StatusCodes.Status201Created)
            .ProducesProblem(400)
            .ProducesProblem(413);
        api.MapGet("/themes/{id}/zip", DownloadAsync)
            .WithSummary("Download a theme")
            .WithDescription(
                "The zip can be changed and uploaded as a new version. Shipped themes can be downloaded too."
            )
            .Produces<byte[]>(contentType: "application/zip")
            .ProducesProblem(404);
        api.MapPost("/themes/{id}/activate", ActivateAsync)
            .Audit("settings.changed")
            .WithSummary("Show a theme to readers, as a new version of the settings")
            .WithDescription(
                "To roll back, activate an earlier version. To look first, send `{\"theme\": \"ID\"}` to `POST "
                    + "/api/site/settings/preview`."
            )
            .Versioned()
            .Produces<SettingsVersion>()
            .ProducesProblem(404)
            .ProducesProblem(409);
        api.MapDelete("/themes/{id}", DeleteAsync)
            .Audit("theme.deleted")
            .WithSummary("Delete an uploaded version that is not active")
            .WithDescription(
                "The active theme and shipped themes get 409. If you restore settings that name a deleted theme, the "
                    + "current theme stays."
            )
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(404)
            .ProducesProblem(409);
        api.MapPost("/settings/fonts", UploadFontAsync)
            .RequireSpareDisk()
            .Accepts<byte[]>("font/woff2", "font/woff", "font/ttf", "font/otf", "*/*")
            .WithSummary("Upload a font; pages use it once the setting fonts has its id")
            .WithDescription(
                $"Send a WOFF2, WOFF, TTF or OTF file of at most {ThemePackage.MaxFileBytes / 1_000_000} MB as the "
                    + "body. A zip or a collection gets 415. The same file gets the same id."
            )
            .Produces<UploadedFont>(StatusCodes.Status201Created)
            .ProducesProblem(413)
            .ProducesProblem(415);
    }

    public static void MapDesignFiles(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet(
                SiteDesign.FilesPath + "{key}",
                async (string key, DesignStore store, CancellationToken cancellation) =>
                    await store.FindFileAsync(key, cancellation) is { } file
                        ? Results.Ok(file)
                        : new Problem("The file is not stored.", 404).ToHttpResult()
            )
            .ExcludeFromDescription();

    private static async Task<List<ThemeVersion>> ListAsync(
        DesignStore store,
        SettingsEditor settings,
        CancellationToken cancellation
    )
    {
        var active = (await settings.ReadAsync(cancellation)).Settings.Theme;
        return (await store.ListThemesAsync(cancellation)).ConvertAll(theme =>
            theme with
            {
                IsActive = theme.Id == active,
            }
        );
    }

    private static async Task<IResult> UploadAsync(
        HttpRequest request,
        DesignStore store,
        RenderingServiceClient rendering,
        CancellationToken cancellation
    )
    {
        var zip = await LimitedBody.ReadAsync(
            request,
            ThemeZip.MaxBytes,
            "Compress only the theme's own files.",
            cancellation
        );
        var package = zip.Then(ThemeZip.Read);
        if (!package.Ok)
            return Reject(package.Problem, []);
        var report = await rendering.CheckThemeAsync(zip.Value!, cancellation);
        if (!report.Ok)
            return report.Problem.ToHttpResult();
        if (report.Value.Errors.Count > 0)
            return Reject(new(string.Join('\n', report.Value.Errors)), report.Value.Effects ?? []);
        var stored = await store.AddThemeAsync(package.Value, report.Value, cancellation);
        return stored.Ok
            ? TypedResults.Created($"/api/site/themes/{stored.Value.Id}/zip", stored.Value)
            : stored.Problem.ToHttpResult();
    }

    // The checker's own lines name files and Liquid. They follow the effects as a detail for the theme's designer.
    private static IResult Reject(Problem problem, IEnumerable<Finding> effects)
    {
        if (problem.Code is not null)
            return problem.ToHttpResult();
        var codes = string.Join(' ', effects.Select(effect => effect.Code));
        return problem.WithCode("theme.faulty", ("effects", codes), ("detail", problem.Detail)).ToHttpResult();
    }

    private static async Task<IResult> DownloadAsync(string id, DesignStore store, CancellationToken cancellation)
    {
        if (await store.FindThemeAsync(id, cancellation) is not { } theme)
            return Missing.ToHttpResult();
        var zip = await store.ZipThemeAsync(theme, cancellation);
        return zip.Ok
            ? Results.File(zip.Value, "application/zip", $"theme-{theme.Id}.zip")
            : zip.Problem.ToHttpResult();
    }

    private static async Task<IResult> ActivateAsync(
        string id,
        HttpRequest request,
        DesignStore store,
        SettingsEditor settings,
        CancellationToken cancellation
    )
    {
        if (await store.FindThemeAsync(id, cancellation) is not { } theme)
            return Missing.ToHttpResult();
        ApiAudit.NameSubject(request, theme.Manifest.GetTitle());
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } version)
            return EntityVersion.Unreadable.ToHttpResult();
        var saved = await settings.ChangeAsync(
            new() { ["theme"] = id },
            RequestActor.GetName(request),
            version,
            cancellation
        );
        return saved.Ok ? TypedResults.Ok(saved.Value) : saved.Problem.ToHttpResult();
    }

    private static async Task<IResult> DeleteAsync(
        string id,
        HttpRequest request,
        DesignStore store,
        SettingsEditor settings,
        CancellationToken cancellation
    )
    {
        if (await store.FindThemeAsync(id, cancellation) is not { } theme)
            return Missing.ToHttpResult();
        if (theme.UploadedAt is null)
            return new Problem("This theme is part of Broadsheet, so it cannot be deleted.", 409)
                .WithCode("theme.builtIn")
                .ToHttpResult();
        if ((await settings.ReadAsync(cancellation)).Settings.Theme == id)
            return new Problem("Readers see this theme. Activate another one first.", 409)
                .WithCode("theme.active")
                .ToHttpResult();
        await store.DeleteThemeAsync(theme);
        ApiAudit.NameSubject(request, theme.Manifest.GetTitle());
        return TypedResults.NoContent();
    }

    private static async Task<IResult> UploadFontAsync(
        HttpRequest request,
        DesignStore store,
        CancellationToken cancellation
    )
    {
        var content = await LimitedBody.ReadAsync(
            request,
            ThemePackage.MaxFileBytes,
            "Convert the font to WOFF2.",
            cancellation
        );
        var font = content.Ok ? await store.AddFontAsync(content.Value, cancellation) : content.Problem;
        return font.Ok
            ? TypedResults.Created(UploadedFont.Root + font.Value.Id, font.Value)
            : font.Problem.ToHttpResult();
    }
}
