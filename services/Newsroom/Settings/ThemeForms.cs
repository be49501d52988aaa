using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Themes;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Settings;

/// <summary>Uploads, downloads and deletes themes. Choosing one is a change of the settings.</summary>
internal static class ThemeForms
{
    public const string Url = "/newsroom/settings/themes";

    private static readonly FormLimit Upload = new(ThemeZip.MaxBytes + 1_000_000, TakesFile: true)
    {
        MaxFields = SettingsRoutes.MaxFields,
    };

    public static void MapThemeForms(this RouteGroupBuilder settings)
    {
        settings.MapPost("/themes", SubmitAsync);
        settings.MapGet("/themes", () => Results.Redirect(SettingsGroup.Design.Url));
        settings.MapPost("/themes/delete", DeleteAsync).AllowDiskReserve();
        settings.MapGet("/themes/{id}/zip", (string id, HttpContext context, IngestionClient api) =>
            api.Settings.DownloadThemeAsync(context, id, PageResults.Error)
        );
    }

    // The whole form of the Design page. With a zip it is shown again, unsaved, with the new theme chosen.
    private static async Task<IResult> SubmitAsync(
        HttpRequest request,
        IngestionClient api,
        Actor actor,
        AuditLog audit,
        UiText text
    )
    {
        var needsZip = new Problem(text["settings.needsZip", ThemeZip.MaxBytes / 1_000_000]);
        var read = await RequestForm.ReadFieldsAsync(request, Upload);
        if (read.Value is not { } form)
            return await ShowAsync(api, needsZip with { Status = read.Problem!.Status });
        if (form.Files["zip"] is not { } zip)
            return form.ContainsKey("upload")
                ? await SettingsRoutes.ShowUnsavedAsync(form, api, needsZip)
                : await SettingsRoutes.SaveAsync(form, api, actor, audit, text);

        var theme = await api.Settings.UploadThemeAsync(zip.OpenReadStream());
        if (!theme.Ok)
            return await SettingsRoutes.ShowUnsavedAsync(form, api, Explain(theme.Problem, zip.FileName, text));
        await audit.RecordAsync(actor, "theme.uploaded", theme.Value.Manifest.GetTitle(), SettingsGroup.Design.Url);
        return await SettingsRoutes.ShowUnsavedAsync(form, api, uploadedTheme: theme.Value.Id);
    }

    private static Problem Explain(Problem problem, string file, UiText text)
    {
        var codes = $"{problem.Arguments?.GetValueOrDefault("effects")}".Split(' ');
        var effects = codes.Select(code => text.Find("finding." + code)).OfType<string>();
        string[] lines = [text["settings.rejected", file], .. effects, problem.Detail];
        return problem with { Detail = string.Join('\n', lines) };
    }

    private static async Task<IResult> DeleteAsync(
        IFormCollection form,
        IngestionClient api,
        Actor actor,
        AuditLog audit
    )
    {
        var id = form.GetText("id");
        var theme = (await api.Settings.ListThemesAsync()).Value?.Find(known => known.Id == id);
        if (await api.Settings.DeleteThemeAsync(id) is { } problem)
            return await ShowAsync(api, problem);
        await audit.RecordAsync(actor, "theme.deleted", theme?.Manifest.GetTitle() ?? id, SettingsGroup.Design.Url);
        return Results.Redirect(SettingsGroup.Design.Url + "?done=deleted");
    }

    private static Task<IResult> ShowAsync(IngestionClient api, Problem problem) =>
        SettingsRoutes.ShowAsync(api, SettingsGroup.Design, [], problem);
}
