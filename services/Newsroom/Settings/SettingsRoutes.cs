using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Settings;

namespace Broadsheet.Newsroom.Settings;

/// <summary>The pages of the site's settings, their preview and their history. Only administrators get them.</summary>
internal static class SettingsRoutes
{
    /// <summary>Versions on a page of the history.</summary>
    public const int PageSize = 20;

    private const string PageUrl = "/newsroom/settings";

    // Thirty links in three lists, each with a name for thirty editions.
    public const int MaxFields = 4096;

    // Pictures and fonts stay in memory, because a container's disk may be read-only.
    private const int MaxInMemory = 16 * 1024 * 1024;

    public static void AddSettingsPages(this WebApplicationBuilder builder)
    {
        builder.Services.AddScoped<ContentLanguageForms>().AddScoped<LanguageFileForms>().AddScoped<SettingsSearch>();
        foreach (var page in SettingsMap.Pages)
            builder.Services.AddSingleton(page);
    }

    public static void MapSettings(this RouteGroupBuilder pages)
    {
        var settings = pages
            .MapGroup("/settings")
            .WithFormOptions(memoryBufferThreshold: MaxInMemory, valueCountLimit: MaxFields);
        foreach (var group in SettingsGroup.All)
            settings.MapGet(group.Path, (string? done, string? theme, IngestionClient api) =>
                ShowAsync(api, group, Choose(theme), done: done)
            );
        settings
            .MapGet("/all", (string? q) => PageResults.Render<SettingsIndexPage>(new { Words = q?.Trim() }))
            .Require(Permissions.Publish);
        pages
            .MapGet("/api/settings/search", (string? q) => PageResults.Render<SettingsResults>(new { Words = q ?? "" }))
            .Require(Permissions.Publish);
        ContentLanguageForms.Map(settings);
        settings.MapThemeForms();
        settings.MapPost("", SaveAsync);
        settings.MapInterfaceText();
        LanguageFileForms.Map(settings);
        settings.MapGet("/preview", PreviewVersionAsync);
        settings.MapPost("/preview", PreviewFormAsync).Unwatched("It stores nothing.");
        settings.MapGet("/history", (int? before, IngestionClient api) => ShowHistoryAsync(api, before));
        settings.MapPost("/history/{earlier:int}", RestoreAsync);
        pages.MapPost("/api/settings/pictures", async (HttpRequest request, IngestionClient api) =>
            (await api.Settings.UploadPictureAsync(request.Body)).ToResult()
        );
    }

    private static JsonObject Choose(string? theme) => theme is null ? [] : new() { ["theme"] = theme };

    public static async Task<IResult> ShowAsync(
        IngestionClient api,
        SettingsGroup group,
        JsonObject typed,
        Problem? problem = null,
        string? done = null,
        int? basis = null
    )
    {
        var current = await api.Settings.ReadAsync();
        if (!current.Ok)
            return PageResults.Error(problem ?? current.Problem);
        var themes = group == SettingsGroup.Design ? await api.Settings.ListThemesAsync().RequireAsync() : [];
        var values = SettingsForm.Overlay(current.Value.Settings, typed);
        return PageResults.RenderForm<SettingsPage>(
            new
            {
                Current = current.Value,
                Values = values,
                Group = group,
                Themes = themes,
                HasChanges = SettingsForm.FindChanges(current.Value, values).Count > 0,
                IsOutdated = basis is not null && basis != current.Value.Version,
                Done = done,
            },
            problem
        );
    }

    /// <summary>Shows a form again with its changes and uploads, so that they are previewed first.</summary>
    public static async Task<IResult> ShowUnsavedAsync(
        IFormCollection form,
        IngestionClient api,
        Problem? problem = null,
        string? uploadedTheme = null
    )
    {
        var read = await ReadChangesAsync(form, api);
        if (read.Value is not { } typed)
            return PageResults.Error(read.Problem!);
        if (uploadedTheme is not null)
            typed.Changes["theme"] = uploadedTheme;
        var group = SettingsGroup.Find(form) ?? SettingsGroup.Identity;
        var done = uploadedTheme is null ? null : "uploaded";
        return await ShowAsync(api, group, typed.Changes, problem ?? typed.UploadProblem, done, typed.Basis);
    }

    public static async Task<IResult> SaveAsync(
        IFormCollection form,
        IngestionClient api,
        Actor actor,
        AuditLog audit,
        UiText text
    )
    {
        if (form.ContainsKey("fonts.add"))
            return await ShowUnsavedAsync(form, api);
        var read = await ReadChangesAsync(form, api);
        if (read.Value is not var (basis, changes, uploadProblem))
            return PageResults.Error(read.Problem!);
        var group = SettingsGroup.Find(form) ?? SettingsGroup.Identity;

        var saved = uploadProblem is not null ? uploadProblem : await api.Settings.ChangeAsync(changes, basis);
        if (!saved.Ok)
            return await ShowAsync(
                api,
                group,
                changes,
                SettingsForm.ExplainConflict(saved.Problem, text),
                basis: basis
            );
        if (saved.Value.Version == basis)
            return Results.Redirect(group.Url + "?done=unchanged");
        await audit.RecordAsync(actor, "settings.changed", ListFields(saved.Value), PageUrl + "/history");
        return Results.Redirect(ContentLanguageForms.FindOfferUrl(saved.Value) ?? group.Url + "?done=saved");
    }

    private static async Task<IResult> PreviewFormAsync(
        IFormCollection form,
        IngestionClient api,
        HttpResponse response,
        UiText text
    )
    {
        var read = await ReadChangesAsync(form, api).CatchOutageAsync();
        return (read.Problem ?? read.Value!.UploadProblem) is { } problem
            ? ShowPreviewError(problem, text)
            : await PreviewAsync(read.Value!.Changes, form["path"], api, response, text);
    }

    private static async Task<IResult> PreviewVersionAsync(
        int? version,
        string? theme,
        IngestionClient api,
        HttpResponse response,
        UiText text
    )
    {
        if (version is null)
            return await PreviewAsync(Choose(theme), null, api, response, text);
        var (current, earlier) = (await api.Settings.ReadAsync(), await api.Settings.FindVersionAsync(version.Value));
        return current.Ok && earlier.Ok
            ? await PreviewAsync(
                SettingsForm.FindChanges(current.Value, earlier.Value.Settings),
                null,
                api,
                response,
                text
            )
            : ShowPreviewError(current.Problem ?? earlier.Problem!, text);
    }

    private static async Task<IResult> PreviewAsync(
        JsonObject changes,
        string? path,
        IngestionClient api,
        HttpResponse response,
        UiText text
    )
    {
        var preview = await api.Settings.PreviewAsync(changes, path ?? "/").CatchOutageAsync();
        if (preview.Value is not { } page)
            return ShowPreviewError(preview.Problem!, text);
        response.Headers[PageHeaderNames.InlineStyles] = string.Join(' ', page.Styles);
        response.Headers[PageHeaderNames.InlineScripts] = string.Join(' ', page.Scripts);
        response.Headers[PageHeaderNames.InlineFrames] = string.Join(' ', page.Frames);
        return Results.Content(page.Html, "text/html; charset=utf-8");
    }

    private static IResult ShowPreviewError(Problem problem, UiText text) =>
        PageResults.Render<PreviewError>(new { Message = SettingsForm.AddLabel(problem, text).Detail }, problem.Status);

    private static async Task<IResult> ShowHistoryAsync(IngestionClient api, int? before, Problem? problem = null)
    {
        var current = await api.Settings.ReadAsync();
        var versions = await api.Settings.ListVersionsAsync(before, PageSize);
        return current.Ok && versions.Ok
            ? PageResults.RenderForm<SettingsHistoryPage>(
                new
                {
                    Versions = versions.Value,
                    Themes = await api.Settings.ListThemesAsync().RequireAsync(),
                    Current = current.Value.Version,
                },
                problem
            )
            : PageResults.Error(problem ?? current.Problem ?? versions.Problem!);
    }

    private static async Task<IResult> RestoreAsync(
        int earlier,
        IFormCollection form,
        IngestionClient api,
        Actor actor,
        AuditLog audit,
        UiText text
    )
    {
        var basis = SettingsForm.ReadVersion(form);
        var saved = await api.Settings.RestoreAsync(earlier, basis);
        if (!saved.Ok)
            return await ShowHistoryAsync(api, null, SettingsForm.AddLabel(saved.Problem, text));
        var isChanged = saved.Value.Version != basis;
        if (isChanged)
            await audit.RecordAsync(actor, "settings.restored", ListFields(saved.Value), PageUrl + "/history");
        if (saved.Value.Warnings?.Any(warning => warning.StartsWith("theme:", StringComparison.Ordinal)) == true)
            return Results.Redirect(PageUrl + "?done=themeKept");
        if (!isChanged)
            return Results.Redirect(PageUrl + "?done=unchanged");
        return Results.Redirect(ContentLanguageForms.FindOfferUrl(saved.Value) ?? PageUrl + "?done=restored");
    }

    // Only what differs from the version that the form showed is sent, so that nobody undoes another's change.
    private static async Task<Result<FormChanges>> ReadChangesAsync(IFormCollection form, IngestionClient api)
    {
        var basis = await api.Settings.FindVersionAsync(SettingsForm.ReadVersion(form));
        if (!basis.Ok)
            return basis.Problem;
        var design = new DesignForm(form, api.Settings);
        var changes = SettingsForm.FindChanges(
            basis.Value,
            await design.AddToAsync(SettingsForm.Read(form), basis.Value.Settings)
        );
        if (SettingsGroup.Find(form) is { } group)
            foreach (var other in FixedSettings.Fields.Except(group.Fields))
                changes.Remove(other);
        return new FormChanges(basis.Value.Version, changes, design.Problem);
    }

    private static string ListFields(SettingsVersion saved) =>
        string.Join(", ", saved.Changes.Select(change => change.Field));

    private sealed record FormChanges(int Basis, JsonObject Changes, Problem? UploadProblem);
}
