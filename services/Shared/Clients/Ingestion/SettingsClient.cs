using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Localization;
using Broadsheet.Site.Design;
using Broadsheet.Site.Settings;
using Broadsheet.Themes;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of the site's settings. A change is a merge patch of <see cref="SiteSettings"/>.</summary>
public sealed class SettingsClient(IngestionClient api)
{
    public Task<Result<SettingsVersion>> ReadAsync() => api.GetAsync<SettingsVersion>($"/api/site/settings");

    public Task<Result<SettingsVersion>> ChangeAsync(JsonObject changes, int version) =>
        api.SendAsync<SettingsVersion>(HttpMethod.Patch, $"/api/site/settings", changes, version);

    public Task<Result<SettingsPreview>> PreviewAsync(JsonObject changes, string path) =>
        api.PostAsync<SettingsPreview>($"/api/site/settings/preview{path:path}", changes);

    public Task<Result<List<SettingsVersion>>> ListVersionsAsync(int? before, int limit) =>
        api.GetAsync<List<SettingsVersion>>($"/api/site/settings/versions{before:before}{limit:limit}");

    public Task<Result<SettingsVersion>> FindVersionAsync(int number) =>
        api.GetAsync<SettingsVersion>($"/api/site/settings/versions/{number}");

    public Task<Result<SettingsVersion>> RestoreAsync(int earlier, int version) =>
        api.PostAsync<SettingsVersion>($"/api/site/settings/versions/{earlier}/restore", null, version);

    public Task<Result<SitePicture>> FindPictureAsync(string id) =>
        api.GetAsync<SitePicture>($"/api/site/settings/pictures/{id}");

    public Task<Result<SitePicture>> UploadPictureAsync(Stream file) =>
        api.PostAsync<SitePicture>(
            $"/api/site/settings/pictures",
            IngestionClient.CreateContent(file, "application/octet-stream")
        );

    public Task<Result<UploadedFont>> UploadFontAsync(Stream file) =>
        api.PostAsync<UploadedFont>(
            $"/api/site/settings/fonts",
            IngestionClient.CreateContent(file, "application/octet-stream")
        );

    public Task<Result<List<ThemeVersion>>> ListThemesAsync() => api.GetAsync<List<ThemeVersion>>($"/api/site/themes");

    public Task<Result<ThemeVersion>> UploadThemeAsync(Stream zip) =>
        api.PostAsync<ThemeVersion>($"/api/site/themes", IngestionClient.CreateContent(zip, "application/zip"));

    public Task<Problem?> DeleteThemeAsync(string id) => api.ExecuteAsync(HttpMethod.Delete, $"/api/site/themes/{id}");

    public Task DownloadThemeAsync(HttpContext context, string id, Func<Problem, IResult> fail) =>
        api.DownloadAsync(context, $"/api/site/themes/{Uri.EscapeDataString(id)}/zip", fail);

    public Task<Result<LanguageReport[]>> ListLanguagesAsync() =>
        api.GetAsync<LanguageReport[]>($"/api/site/languages");

    public Task<Result<byte[]>> DownloadLanguageAsync(string language) =>
        api.GetAsync<byte[]>($"/api/site/languages/{language}");

    public Task<Result<LanguageReport>> UploadLanguageAsync(string language, Stream file) =>
        api.SendAsync<LanguageReport>(
            HttpMethod.Put,
            $"/api/site/languages/{language}",
            IngestionClient.CreateContent(file, "application/json")
        );

    public Task<Problem?> DeleteLanguageAsync(string language) =>
        api.ExecuteAsync(HttpMethod.Delete, $"/api/site/languages/{language}");
}
