using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Design;
using Broadsheet.Site.Settings;
using Broadsheet.Themes;

namespace Broadsheet.Newsroom.Settings;

/// <summary>
/// Reads the settings that refer to uploads: pictures, fonts and themes. Files in the form are uploaded.
/// </summary>
internal sealed class DesignForm(IFormCollection form, SettingsClient api)
{
    /// <summary>The reason why a file was not taken. The other fields are read all the same.</summary>
    public Problem? Problem { get; private set; }

    public static string GetFieldName(ThemeVersion theme, string key) => $"themeSettings.{theme.Id}.{key}";

    /// <summary>Completes <paramref name="typed"/>. Values that the form does not show stay as in the basis.</summary>
    public async Task<SiteSettings> AddToAsync(SiteSettings typed, SiteSettings basis)
    {
        var logos = new Dictionary<string, string>(basis.EditionLogos ?? []);
        foreach (
            var language in basis
                .Editions!.Select(edition => edition.Language)
                .Where(language => form.ContainsKey("editionLogos." + language))
        )
            Set(logos, language, await ReadPictureAsync("editionLogos." + language), standard: "");
        return typed with
        {
            Logo = await ReadPictureAsync("logo"),
            DarkLogo = form.ContainsKey("darkLogo") ? await ReadPictureAsync("darkLogo") : null,
            Icon = await ReadPictureAsync("icon"),
            EditionLogos = basis.EditionLogos is null ? null : logos,
            Fonts =
                SettingsGroup.Find(form) == SettingsGroup.Fonts ? [.. ReadFonts(), .. await UploadFontsAsync()] : null,
            Theme = form["theme"],
            ThemeSettings =
                SettingsGroup.Find(form) == SettingsGroup.Design ? await ReadThemeSettingsAsync(basis) : null,
        };
    }

    // A default is not stored, so that a later version of the theme can change it.
    private static void Set(Dictionary<string, string> values, string key, string value, string standard)
    {
        if (value == standard)
            values.Remove(key);
        else
            values[key] = value;
    }

    // Only a suggestion, which the form then shows.
    private static FontStyle GuessStyle(string fileName)
    {
        var isBold = Has("bold") || Has("700");
        if (Has("italic"))
            return isBold ? FontStyle.BoldItalic : FontStyle.Italic;
        if (Has("variable") || Has("wght"))
            return FontStyle.Variable;
        return isBold ? FontStyle.Bold : FontStyle.Regular;

        bool Has(string word) => fileName.Contains(word, StringComparison.OrdinalIgnoreCase);
    }

    private async Task<string> ReadPictureAsync(string name)
    {
        if (form.Files[name + ".file"] is { Length: > 0 } file)
        {
            var picture = await api.UploadPictureAsync(file.OpenReadStream());
            if (picture.Ok)
                return picture.Value.Id;
            Problem = picture.Problem.At(name + ".file");
        }
        return form.ContainsKey(name + ".remove") ? "" : form.GetText(name);
    }

    private IEnumerable<FontFace> ReadFonts()
    {
        foreach (var (row, file) in form["fonts.file"].Index())
            if (
                Enum.TryParse(SettingsForm.ReadCell(form, "fonts.use", row), out FontUse use)
                && Enum.TryParse(SettingsForm.ReadCell(form, "fonts.style", row), out FontStyle style)
            )
                yield return new()
                {
                    File = file ?? "",
                    Name = SettingsForm.ReadCell(form, "fonts.name", row),
                    Use = use,
                    Style = style,
                    Language = SettingsForm.ReadCell(form, "fonts.language", row),
                };
    }

    private async Task<List<FontFace>> UploadFontsAsync()
    {
        var use = form["fonts.add"] == nameof(FontUse.Headings) ? FontUse.Headings : FontUse.Text;
        var fonts = new List<FontFace>();
        foreach (var file in form.Files.GetFiles("fonts.upload"))
        {
            var font = await api.UploadFontAsync(file.OpenReadStream());
            if (font.Ok)
                fonts.Add(
                    new()
                    {
                        File = font.Value.Id,
                        Name = file.FileName,
                        Use = use,
                        Style = GuessStyle(file.FileName),
                    }
                );
            else
                Problem = font.Problem.Prefix(file.FileName + ": ").At("fonts.upload");
        }
        return fonts;
    }

    private async Task<Dictionary<string, Dictionary<string, string>>?> ReadThemeSettingsAsync(SiteSettings basis)
    {
        var themes = await api.ListThemesAsync().RequireAsync();
        var theme = themes.Find(one => one.Id == ((string?)form["theme"] ?? basis.Theme));
        if (theme is null || !form.ContainsKey(GetFieldName(theme, "")))
            return null;

        var all = basis.ThemeSettings?.ToDictionary() ?? [];
        var values = all.GetValueOrDefault(theme.Manifest.Name, []).ToDictionary();
        foreach (var (key, setting) in theme.Manifest.Settings)
        {
            var name = GetFieldName(theme, key);
            var value = setting.Type switch
            {
                ThemeSettingType.Picture => await ReadPictureAsync(name),
                ThemeSettingType.Switch => form.ContainsKey(name) ? "true" : "false",
                _ => form.GetText(name),
            };
            // The form shows a fallback for a value that this version lacks. A rollback needs that value again.
            if (value != setting.Choose(values.GetValueOrDefault(key)))
                Set(values, key, value, setting.Choose(null));
        }
        all[theme.Manifest.Name] = values;
        return all.Where(entry => entry.Value.Count > 0).ToDictionary();
    }
}
