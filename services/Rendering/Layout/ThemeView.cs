using System.Globalization;
using Broadsheet.Rendering.Models;
using Broadsheet.Site.Terms;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Layout;

/// <summary>A theme's own settings, text and script on a page.</summary>
internal static class ThemeView
{
    public static ThemeModel Create(PageContext context, UiStrings strings)
    {
        var manifest = context.Theme.Version.Manifest;
        // The interface falls back to English where the edition's language has no texts, but the theme may have them.
        var language = ReferenceEquals(strings, context.Strings) ? context.Edition.Language : strings.Language;
        return new()
        {
            Settings = manifest.Settings.ToDictionary(setting => setting.Key, setting => FindValue(context, setting)),
            Text = manifest.GetText(language),
            Dates = new(language, strings),
        };
    }

    /// <summary>A CSS variable for each colour, because the security policy allows templates no inline style.</summary>
    public static InlineStyle? FindColourStyle(PageContext context)
    {
        var variables = context
            .Theme.Version.Manifest.Settings.Where(setting => setting.Value.Type == ThemeSettingType.Colour)
            .Select(setting => $"--theme-{setting.Key}:{FindValue(context, setting)}")
            .ToList();
        return variables is [] ? null : InlineStyle.Create($":root{{{string.Join(';', variables)}}}");
    }

    /// <summary>The theme's script, on the pages that may have the analytics script.</summary>
    public static SafeHtml RenderScript(PageContext context)
    {
        if (
            context.OutsideTags is null
            || context.Site.NewsroomAddress is null
            || context.Theme.FindAssetUrl("theme.js") is not { } url
        )
            return SafeHtml.None;
        return SafeHtml.Format($"<script type=\"module\" src=\"{url}\"></script>");
    }

    private static object? FindValue(PageContext context, KeyValuePair<string, ThemeSetting> setting)
    {
        var value = context.FindThemeSetting(setting.Key)!;
        return setting.Value.Type switch
        {
            ThemeSettingType.Switch => value == "true",
            ThemeSettingType.Number => int.Parse(value, CultureInfo.InvariantCulture),
            ThemeSettingType.Picture => SiteView.ToImage(
                context.Publication.Pictures.GetValueOrDefault(value),
                context
            ),
            _ when value is "" => null,
            ThemeSettingType.Section => context.Site.GetTaxonomy().ResolveName(TermKind.Section, value),
            ThemeSettingType.Topic => context.Site.GetTaxonomy().ResolveName(TermKind.Topic, value),
            ThemeSettingType.Author => context.Site.GetTaxonomy().ResolveName(TermKind.Author, value),
            _ => value,
        };
    }
}
