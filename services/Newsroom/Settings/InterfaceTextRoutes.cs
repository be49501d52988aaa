using System.Text.Json;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Languages;

namespace Broadsheet.Newsroom.Settings;

/// <summary>The page on which administrators replace the words of readers' pages, one language at a time.</summary>
internal static class InterfaceTextRoutes
{
    public static void MapInterfaceText(this RouteGroupBuilder settings)
    {
        settings.MapGet("/text", (string? language, bool? saved, IngestionClient api) =>
            ShowAsync(api, language, saved is true)
        );
        settings.MapPost("/text", SaveAsync);
    }

    public static string GetUrl(string language) =>
        "/newsroom/settings/text?language=" + Uri.EscapeDataString(language);

    private static async Task<IResult> ShowAsync(
        IngestionClient api,
        string? language,
        bool isSaved = false,
        Dictionary<string, string>? typed = null,
        Problem? problem = null
    )
    {
        var current = await api.Settings.ReadAsync();
        if (current.Value?.Settings is not { } settings)
            return PageResults.Error(current.Problem!);
        language = language is not null && SiteOptions.IsLanguageTag(language) ? language : settings.Language!;
        return PageResults.RenderForm<InterfaceTextPage>(
            new
            {
                Current = current.Value,
                Language = language,
                Texts = typed ?? settings.InterfaceText!.GetValueOrDefault(language) ?? [],
                IsSaved = isSaved,
            },
            problem
        );
    }

    private static async Task<IResult> SaveAsync(
        HttpRequest request,
        IFormCollection form,
        IngestionClient api,
        Actor actor,
        AuditLog audit,
        UiText text
    )
    {
        var language = request.Query["language"].ToString();
        // Not trimmed, because the spaces of " and " count.
        var typed = ReaderText
            .Keys.Where(key => !string.IsNullOrWhiteSpace(form["text." + key]))
            .ToDictionary(key => key, key => form["text." + key].ToString());
        var saved = await api.Settings.FindVersionAsync(SettingsForm.ReadVersion(form));
        if (saved.Value is { } basis)
        {
            var all = new Dictionary<string, Dictionary<string, string>>(basis.Settings.InterfaceText!)
            {
                [language] = typed,
            };
            if (typed.Count == 0)
                all.Remove(language);
            saved = await api.Settings.ChangeAsync(
                new() { ["interfaceText"] = JsonSerializer.SerializeToNode(all) },
                basis.Version
            );
        }
        if (!saved.Ok)
            return await ShowAsync(
                api,
                language,
                typed: typed,
                problem: SettingsForm.ExplainConflict(saved.Problem, text)
            );
        await audit.RecordAsync(actor, "settings.changed", "interfaceText", "/newsroom/settings/history");
        return Results.Redirect(GetUrl(language) + "&saved=true");
    }
}
