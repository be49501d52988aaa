using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Contracts;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>
/// Finds the references that a browser will not load: missing files, and whatever the security policy blocks.
/// </summary>
internal static partial class AssetChecker
{
    private static readonly Uri Root = new("https://theme.invalid/theme/");

    public static ThemeReport Check(ThemePackage package)
    {
        var errors = new List<string>();
        var warnings = new List<string>();
        foreach (var (path, content) in package.Files)
            if (path.EndsWith(".css", StringComparison.OrdinalIgnoreCase))
                CheckStylesheet(package, path, errors, warnings);
            else if (ThemePaths.IsTemplate(path))
                warnings.AddRange(ListBlocked(Encoding.UTF8.GetString(content)).Select(advice => $"{path}: {advice}"));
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

    private static IEnumerable<string> ListBlocked(string template)
    {
        using var document = new HtmlParser().ParseDocument(template);
        if (document.QuerySelector("style, [style]") is not null)
            yield return "browsers ignore style elements and attributes. Move the rules to assets/theme.css.";
        if (document.QuerySelector("script:not([type$=json])") is not null || document.All.Any(HasHandler))
            yield return "move its scripts and event handlers to assets/theme.js.";
        var files = document
            .QuerySelectorAll("img[src], iframe[src], link[rel=stylesheet][href]")
            .Select(element => element.GetAttribute("src") ?? element.GetAttribute("href")!);
        foreach (
            var url in files.Where(url => !url.StartsWith('{') && !url.StartsWith("/media/", StringComparison.Ordinal))
        )
            yield return $"{url[..Math.Min(url.Length, 60)]} will not load. Put the file into assets, and use asset_url.";

        static bool HasHandler(IElement element) =>
            element.Attributes.Any(attribute => attribute.Name.StartsWith("on", StringComparison.Ordinal));
    }

    // A comment is matched too, so that the URLs in it are skipped.
    [GeneratedRegex(
        """/\*(?s:.*?)(?:\*/|\z)|(?:url\((?>\s*)["']?|@import(?>\s*)["'])(?<url>[^"')\n]*)""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Reference();
}
