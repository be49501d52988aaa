using Broadsheet.Site;
using Broadsheet.Site.Design;

namespace Broadsheet.Rendering.Branding;

/// <summary>The CSS for a publication's uploaded fonts.</summary>
internal static class FontRules
{
    /// <summary>Empty without fonts. Letters that a font lacks come from the site's typeface.</summary>
    public static string BuildCss(SiteOptions site)
    {
        var preset = Typefaces.All.First(preset => preset.Name == site.Typeface);
        // The rules for one language follow those for all.
        var families = site.GetDesign()
            .Fonts.OrderBy(font => font.Language?.Length ?? 0)
            .GroupBy(font => new { font.Use, font.Language });
        var rules = new List<string>();
        foreach (var (index, family) in families.Index())
        {
            var name = $"site-font-{index + 1}";
            var language = family.Key.Language is { } tag ? $":lang({tag})" : "";
            rules.AddRange(family.Select(font => BuildFace(name, font, isAlone: family.Count() == 1)));
            if (family.Key.Use == FontUse.Headings)
            {
                // No more specific than the built-in rules, so that custom CSS still wins.
                var condition = language is "" ? "" : $":where({language})";
                rules.Add($":is(h1,h2,h3,h4){condition},.name{condition}{{font-family:{name},var(--serif)}}");
                continue;
            }
            // Some scripts, such as Arabic, have their own fonts in the stylesheet, which puts --uploaded before them.
            var selector = language is "" ? ":root" : language;
            rules.Add($"{selector}{{--uploaded:{name},;--serif:{name},{preset.Text};--sans:{name},{preset.Labels}}}");
        }
        return string.Concat(rules);
    }

    private static string BuildFace(string family, FontFace font, bool isAlone)
    {
        var weight = font.Style switch
        {
            // Browsers would smear a single heading font to make it bold.
            _ when isAlone && font.Use == FontUse.Headings => "100 900",
            FontStyle.Variable => "100 900",
            FontStyle.Bold or FontStyle.BoldItalic => "700",
            _ => "400",
        };
        var style = font.Style is FontStyle.Italic or FontStyle.BoldItalic ? "italic" : "normal";
        return $"@font-face{{font-family:{family};src:url({UploadedFont.Root}{font.File});"
            + $"font-weight:{weight};font-style:{style};font-display:swap}}";
    }
}
