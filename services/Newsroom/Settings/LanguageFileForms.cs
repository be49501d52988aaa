using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Localization;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Settings;

/// <summary>The page on which administrators download and upload translations.</summary>
internal sealed class LanguageFileForms(IngestionClient api, Actor actor, AuditLog audit, UiText text)
{
    public const string Url = "/newsroom/settings/translations";

    private static readonly FormLimit Upload = new(LanguageFile.MaxBytes + FormLimit.Fields.Bytes, TakesFile: true);

    public static void Map(RouteGroupBuilder settings)
    {
        var group = settings.MapGroup("/translations");
        group.MapGet("", (string? done, string? download, LanguageFileForms forms) =>
            download is null ? forms.ShowAsync(done) : forms.DownloadAsync(download)
        );
        group.MapPost("", (HttpRequest request, LanguageFileForms forms) => forms.UploadAsync(request));
        group
            .MapPost("/delete", (IFormCollection form, LanguageFileForms forms) =>
                forms.DeleteAsync(form.GetText("language"))
            )
            .AllowDiskReserve();
    }

    private async Task<IResult> ShowAsync(
        string? done,
        Problem? problem = null,
        string? language = null,
        LanguageReport? uploaded = null
    )
    {
        var all = await api.Settings.ListLanguagesAsync();
        if (!all.Ok)
            return PageResults.Error(all.Problem);
        return PageResults.RenderForm<LanguageFilesPage>(
            new
            {
                All = all.Value,
                done,
                language,
                uploaded,
            },
            problem
        );
    }

    private async Task<IResult> DownloadAsync(string tag)
    {
        var language = LanguagePack.ParseLanguage(tag);
        var file = language.Ok ? await api.Settings.DownloadLanguageAsync(language.Value) : language.Problem;
        return file.Ok
            ? Results.File(file.Value, "application/json", language.Value + ".json")
            : await ShowAsync(null, file.Problem);
    }

    private async Task<IResult> UploadAsync(HttpRequest request)
    {
        var read = await RequestForm.ReadFieldsAsync(request, Upload);
        var language = read.Then(form => LanguagePack.ParseLanguage(form.GetText("language")));
        if (!language.Ok)
            return await ShowAsync(null, language.Problem);
        if (read.Value!.Files["file"] is not { } file)
            return await ShowAsync(null, new Problem(text["translations.needsFile"]).At("file"), language.Value);
        var saved = await api.Settings.UploadLanguageAsync(language.Value, file.OpenReadStream());
        if (!saved.Ok)
            return await ShowAsync(null, saved.Problem, language.Value);
        await audit.RecordAsync(actor, "translation.uploaded", language.Value, Url);
        return await ShowAsync("translationSaved", null, language.Value, saved.Value);
    }

    private async Task<IResult> DeleteAsync(string language)
    {
        if (await api.Settings.DeleteLanguageAsync(language) is { } problem)
            return await ShowAsync(null, problem);
        await audit.RecordAsync(actor, "translation.removed", language, Url);
        return Results.Redirect(Url + "?done=translationRemoved");
    }
}
