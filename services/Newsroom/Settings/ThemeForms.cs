using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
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

    private static readonly FormLimit Upload = new(ThemeZip.MaxBytes + 10_000, TakesFile: true);

    public static void MapThemeForms(this RouteGroupBuilder settings)
    {
        settings.MapPost("/themes", UploadAsync);
        settings.MapPost("/themes/delete", DeleteAsync);
        settings.MapGet("/themes/{id}/zip", (string id, HttpContext context, IngestionClient api) =>
            api.Settings.DownloadThemeAsync(context, id, PageResults.Error)
        );
    }

    private static async Task<IResult> UploadAsync(
        HttpRequest request,
        IngestionClient api,
        Actor actor,
        AuditLog audit,
        UiText text
    )
    {
        var form = await RequestForm.ReadFieldsAsync(request, Upload);
        if (form.Value?.Files["zip"] is not { Length: > 0 } zip)
            return await ShowAsync(
                api,
                new(text["settings.needsZip", ThemeZip.MaxBytes / 1_000_000], form.Problem?.Status ?? 400)
            );
        var theme = await api.Settings.UploadThemeAsync(zip.OpenReadStream());
        if (!theme.Ok)
            return await ShowAsync(
                api,
                theme.Problem with
                {
                    Detail = $"{text["settings.rejected", zip.FileName]}\n{theme.Problem.Detail}",
                }
            );
        await audit.RecordAsync(actor, "theme.uploaded", theme.Value.Manifest.Name, SettingsGroup.Design.Url);
        return Results.Redirect($"{SettingsGroup.Design.Url}?theme={theme.Value.Id}&done=uploaded");
    }

    private static async Task<IResult> DeleteAsync(
        IFormCollection form,
        IngestionClient api,
        Actor actor,
        AuditLog audit
    )
    {
        if (await api.Settings.DeleteThemeAsync(form.GetText("id")) is { } problem)
            return await ShowAsync(api, problem);
        await audit.RecordAsync(actor, "theme.deleted", form.GetText("id"), SettingsGroup.Design.Url);
        return Results.Redirect(SettingsGroup.Design.Url + "?done=deleted");
    }

    private static Task<IResult> ShowAsync(IngestionClient api, Problem problem) =>
        SettingsRoutes.ShowAsync(api, SettingsGroup.Design, [], problem);
}
