using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Settings;

/// <summary>Endpoints to read, preview, change and restore the site's settings.</summary>
internal static class SettingsApi
{
    private const int DefaultLimit = 20;
    private const int MaxLimit = 100;

    public static void AddSiteSettings(this WebApplicationBuilder builder)
    {
        builder.Services.AddDocuments(ServiceOptions.IngestionName, EarlierSettings.Schema);
        builder.Services.AddDocuments(ServiceOptions.IngestionName, UploadedLogo.Schema);
        builder.Services.AddSingleton(services => new SettingsRules(
            () => SiteSettings.FromOptions(builder.Configuration.GetSection("Site").Get<SiteOptions>() ?? new()),
            services.GetRequiredService<FixedSettings>(),
            !string.IsNullOrWhiteSpace(builder.Configuration["Site:NewsroomAddress"])
        ));
        builder.Services.AddSingleton<LogoStore>().AddSingleton<SettingsEditor>().AddSingleton<MembershipCheck>();
    }

    public static void MapSiteSettings(this RouteGroupBuilder operators)
    {
        var api = operators.MapGroup("/site");
        api.MapGet("/settings", async (SettingsEditor editor, HttpContext context) =>
                Respond(await editor.ReadAsync(context.RequestAborted))
            )
            .WithSummary("Read the site's settings, and which of them the configuration fixes")
            .WithDescription(
                "These are the values in force, defaults included. The settings under `fixed` cannot be changed "
                    + "through the API."
            )
            .SendsETag()
            .Produces<SettingsVersion>();
        api.MapPatch("/settings", ChangeAsync)
            .Audit("settings.changed")
            .Accepts<SiteSettings>("application/json", "application/merge-patch+json")
            .WithSummary("Change settings at once; each field replaces its setting, and null resets it")
            .WithDescription(
                "A list or an object is replaced as a whole. Each change makes a version that you can restore, and a "
                    + "request that changes nothing makes none. Check `warnings` in the response."
            )
            .WithMetadata(ApiParameter.IfMatch)
            .SendsETag()
            .Produces<SettingsVersion>()
            .ProducesProblem(400)
            .ProducesProblem(409);
        api.MapPost("/settings/preview", PreviewAsync)
            .ChangesNothing()
            .Accepts<SiteSettings>("application/json")
            .WithSummary("Render the page at a path with changed settings; nothing is stored")
            .WithDescription(
                "The body is that of `PATCH /api/site/settings`, and is checked in the same way. `warnings` names the "
                    + "effects that the change would have on members."
            )
            .WithMetadata(
                new ApiParameter(
                    "path",
                    "The path of the page, beginning with a slash, such as `/news`; by default the home page."
                )
            )
            .Produces<SettingsPreview>()
            .ProducesProblem(400)
            .ProducesProblem(409);
        MapVersions(api);
        MapPictures(api);
    }

    private static void MapVersions(RouteGroupBuilder api)
    {
        api.MapGet("/settings/versions", ListAsync)
            .Paged(
                new StorePaging(DefaultLimit, MaxLimit, StorePaging.Number)
                {
                    HasNextField = false,
                    Replaces = "before",
                }
            )
            .WithSummary("List the versions of the settings, the newest first")
            .WithDescription(
                "The first is the current one. Each tells who changed which settings, and version 1 is the state "
                    + "before any change."
            )
            .WithMetadata(
                new ApiParameter(
                    "before",
                    "Only versions with a lower number than this, which is at least 1. `after` takes precedence."
                )
            )
            .Produces<IReadOnlyList<SettingsVersion>>()
            .ProducesProblem(400);
        api.MapGet("/settings/versions/{version}", async (int version, SettingsEditor editor, HttpContext context) =>
                Respond(await editor.FindAsync(version, context.RequestAborted))
            )
            .WithSummary("Read a version of the settings")
            .WithDescription("Settings that the version has not set are shown with today's defaults.")
            .SendsETag()
            .Produces<SettingsVersion>()
            .ProducesProblem(404);
        api.MapPost("/settings/versions/{version}/restore", (int version, SettingsEditor editor, HttpContext context) =>
                SaveAsync(context, (by, expected) => editor.RestoreAsync(version, by, expected, context.RequestAborted))
            )
            .Audit("settings.restored")
            .WithSummary("Make a new version of the settings with the values of an earlier one")
            .WithDescription(
                "The versions in between stay in the history. If that version's theme was deleted, the current theme "
                    + "stays, and `warnings` says so."
            )
            .WithMetadata(ApiParameter.IfMatch)
            .SendsETag()
            .Produces<SettingsVersion>()
            .ProducesProblem(400)
            .ProducesProblem(404);
    }

    private static void MapPictures(RouteGroupBuilder api)
    {
        api.MapPost("/settings/pictures", UploadAsync)
            .Accepts<byte[]>("image/svg+xml", "image/png", "image/jpeg", "image/webp", "*/*")
            .WithSummary("Upload a logo or icon; readers get it once a setting has its id")
            .WithDescription(
                $"Send an SVG, PNG, JPEG or WebP file of at most {LogoReader.MaxBytes / 1_000_000} MB as the body. Set "
                    + "its `id` as `logo`, `darkLogo` or `icon` within a week, or the upload expires."
            )
            .Produces<SitePicture>(StatusCodes.Status201Created)
            .ProducesProblem(400)
            .ProducesProblem(413)
            .ProducesProblem(415);
        api.MapGet("/settings/pictures/{id}", async (string id, LogoStore logos, CancellationToken cancellation) =>
                await logos.FindAsync(id, keep: false, cancellation) is { } picture
                    ? (IResult)TypedResults.Ok(picture)
                    : new Problem("There is no such picture. Upload it again.", 404).ToHttpResult()
            )
            .WithSummary("Read an uploaded logo or icon")
            .WithDescription(
                "The response is JSON, like that of the upload. A picture that no setting took within a week gets 404."
            )
            .Produces<SitePicture>()
            .ProducesProblem(404);
    }

    private static async Task<IResult> ChangeAsync(HttpContext context, SettingsEditor editor)
    {
        var patch = await ReadPatchAsync(context.Request);
        return patch.Ok
            ? await SaveAsync(context, (by, version) =>
                editor.ChangeAsync(patch.Value, by, version, context.RequestAborted)
            )
            : patch.Problem.ToHttpResult();
    }

    private static async Task<IResult> SaveAsync(
        HttpContext context,
        Func<string, int, Task<Result<SettingsVersion>>> save
    ) =>
        Respond(
            EntityVersion.Parse(context.Request.Headers.IfMatch) is { } version
                ? await save(RequestActor.GetName(context.Request), version)
                : new Problem("If-Match: send the ETag of GET /api/site/settings as it was, for example \"5\".")
        );

    private static async Task<IResult> ListAsync(
        int? before,
        PageQuery page,
        SettingsEditor editor,
        CancellationToken cancellation
    )
    {
        if (before < 1)
            return new Problem("before: give the number of a version.").ToHttpResult();
        var found = await editor.ListAsync(page.AfterNumber ?? before ?? int.MaxValue, page.Limit + 1, cancellation);
        if (found.Count > page.Limit)
            page.LinkTo($"{found[page.Limit - 1].Version}");
        return TypedResults.Ok(found.Take(page.Limit).ToList());
    }

    private static async Task<IResult> UploadAsync(HttpRequest request, LogoStore logos)
    {
        var content = await LimitedBody.ReadAsync(request, LogoReader.MaxBytes, "Scale the picture down.");
        var picture = content.Then(LogoReader.Read);
        if (!picture.Ok)
            return picture.Problem.ToHttpResult();
        await logos.AddAsync(picture.Value, request.HttpContext.RequestAborted);
        return TypedResults.Created($"/api/site/settings/pictures/{picture.Value.Id}", picture.Value);
    }

    private static async Task<IResult> PreviewAsync(
        HttpContext context,
        SettingsEditor editor,
        RenderingServiceClient rendering,
        MembershipCheck memberships,
        string path = "/"
    )
    {
        if (!path.StartsWith('/') || path.Contains("%00", StringComparison.Ordinal))
            return new Problem("path: give the path of a page, such as / or /news.").ToHttpResult();
        var patch = await ReadPatchAsync(context.Request);
        var settings = patch.Ok ? await editor.TryAsync(patch.Value, context.RequestAborted) : patch.Problem;
        if (!settings.Ok)
            return settings.Problem.ToHttpResult();
        var page = await rendering.PreviewSettingsAsync(path, settings.Value, context.RequestAborted).RequireAsync();
        var current = await editor.ReadAsync(context.RequestAborted);
        var warnings = await memberships.ListWarningsAsync(
            current.Settings,
            settings.Value.Values,
            context.RequestAborted
        );
        return TypedResults.Ok(
            page with
            {
                Warnings = warnings is [] ? null : [.. warnings.Select(warning => warning.ToString())],
                Findings = warnings is [] ? null : warnings,
            }
        );
    }

    private static async Task<Result<JsonObject>> ReadPatchAsync(HttpRequest request) =>
        (await RequestBody.ReadJsonAsync<Dictionary<string, JsonElement>>(request)).Then<JsonObject>(fields =>
        {
            try
            {
                var json = JsonSerializer.SerializeToUtf8Bytes(fields, JsonDefaults.Options);
                return JsonNode.Parse(json, documentOptions: new() { AllowDuplicateProperties = false })!.AsObject();
            }
            catch (Exception exception) when (exception is JsonException or InvalidOperationException)
            {
                return new Problem("The body has a field twice, or a text that is not valid Unicode. Correct it.");
            }
        });

    private static IResult Respond(Result<SettingsVersion> result) =>
        result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToHttpResult();
}
