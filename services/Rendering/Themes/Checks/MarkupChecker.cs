using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Contracts;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>
/// Reads a theme's HTML and CSS for missing files, unquoted attributes, and whatever the security policy blocks.
/// </summary>
internal static partial class MarkupChecker
{
    private const char ValueMark = '\uE000';

    private static readonly Uri Root = new("https://theme.invalid/theme/");

    public static ThemeReport Check(ThemePackage package)
    {
        var errors = new List<string>();
        var warnings = new List<string>();
        foreach (var (path, content) in package.Files)
            if (path.EndsWith(".css", StringComparison.OrdinalIgnoreCase))
                CheckStylesheet(package, path, errors, warnings);
            else if (ThemePaths.IsTemplate(path))
            {
                var template = Encoding.UTF8.GetString(content);
                using var document = ParseMarkup(template);
                errors.AddRange(
                    ListUnquoted(document)
                        .Select(name =>
                            $"{path}: put quotation marks around the value of {name}, or its text can become markup."
                        )
                );
                warnings.AddRange(ListBlocked(document).Select(advice => $"{path}: {advice}"));
                if (template.StartsWith("---\n", StringComparison.Ordinal))
                    warnings.Add($"{path}:1: front matter is not read, and appears on the page.");
            }
        if (package.Files.ContainsKey(ThemePaths.Script))
            warnings.Add(
                $"{ThemePaths.Script}: it runs only if the newsroom has its own host name, and never in previews."
            );
        return new(errors, warnings);
    }

    private static void CheckStylesheet(ThemePackage package, string path, List<string> errors, List<string> warnings)
    {
        var css = Encoding.UTF8.GetString(package.Files[path]);
        var urls = Reference()
            .Matches(css)
            .Select(match => match.Groups["url"])
            .Where(url => url.Value is [not '#', ..]);
        foreach (var url in urls.DistinctBy(url => url.Value).Take(ThemePackage.MaxFiles))
        {
            var place = $"{path}:{1 + css.AsSpan(0, url.Index).Count('\n')}";
            if (!Uri.TryCreate(new Uri(Root, path), url.Value, out var target) || target.Host != Root.Host)
            {
                warnings.Add(
                    $"{place}: browsers load nothing from other hosts or data: URLs. Put the file into assets."
                );
                continue;
            }
            var file = Uri.UnescapeDataString(target.AbsolutePath);
            if (!Root.IsBaseOf(target))
                warnings.Add($"{place}: {file} is outside the theme. Name an asset relative to this stylesheet.");
            // Font kits still name formats, such as EOT, that no browser asks for.
            else if (
                ThemePaths.FindMediaType(file) is not null
                && !package.Files.ContainsKey(file[Root.AbsolutePath.Length..])
            )
                errors.Add($"{place}: {file[Root.AbsolutePath.Length..]} is missing.");
        }
    }

    // Has all branches at once. Each printed value becomes a mark and a space, which ends an unquoted attribute.
    private static IDocument ParseMarkup(string template) =>
        new HtmlParser().ParseDocument(
            LiquidMarkup().Replace(template, tag => tag.ValueSpan[1] == '{' ? ValueMark + " " : "")
        );

    private static IEnumerable<string> ListUnquoted(IDocument document) =>
        document
            .All.SelectMany(element => element.Attributes)
            .Where(attribute => attribute.Value.EndsWith(ValueMark))
            .Select(attribute => attribute.Name);

    private static IEnumerable<string> ListBlocked(IDocument document)
    {
        if (document.QuerySelector("style, [style]") is not null)
            yield return "browsers ignore style elements and attributes. Move the rules to assets/theme.css.";
        if (document.QuerySelector("script:not([type$=json])") is not null || document.All.Any(HasHandler))
            yield return "move its scripts and event handlers to assets/theme.js.";
        var files = document
            .QuerySelectorAll("img[src], iframe[src], link[rel=stylesheet][href]")
            .Select(element => element.GetAttribute("src") ?? element.GetAttribute("href")!);
        foreach (
            var url in files.Where(url =>
                !url.StartsWith(ValueMark) && !url.StartsWith("/media/", StringComparison.Ordinal)
            )
        )
            yield return $"{url[..Math.Min(url.Length, 60)]} will not load. Put it into assets, and use asset_url.";

        static bool HasHandler(IElement element) =>
            element.Attributes.Any(attribute => attribute.Name.StartsWith("on", StringComparison.Ordinal));
    }

    [GeneratedRegex(@"\{[{%](?s:.*?)(?:[%}]\}|\z)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex LiquidMarkup();

    // A comment is matched too, so that the URLs in it are skipped.
    [GeneratedRegex(
        """/\*(?s:.*?)(?:\*/|\z)|(?:url\((?>\s*)["']?|@import(?>\s*)["'])(?<url>[^"')\n]*)""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Reference();
}
