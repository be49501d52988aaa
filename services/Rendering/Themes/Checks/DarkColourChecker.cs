using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>Finds colours of the whole page that would stay light when the others turn dark.</summary>
internal static partial class DarkColourChecker
{
    private static readonly string[] Colours = ["--paper", "--raised", "--line", "--ink", "--quiet", "--accent"];

    public static IEnumerable<string> ListWarnings(ThemePackage package)
    {
        if (package.Version.Manifest.ColourScheme != ColourScheme.Auto)
            return [];
        var all = package
            .Files.Where(file => file.Key.EndsWith(".css", StringComparison.OrdinalIgnoreCase))
            .SelectMany(file => ListDeclarations(file.Key, Encoding.UTF8.GetString(file.Value)))
            .ToList();
        return all.ExceptBy(all.Where(one => one.IsDark).Select(one => one.Name), one => one.Name)
            .GroupBy(one => one.Path, one => one.Name)
            .Select(names =>
                $"{names.Key}: dark mode may be unreadable. Set {string.Join(", ", names)} again under "
                + "@media (prefers-color-scheme: dark), or give theme.json a colourScheme."
            );
    }

    private static IEnumerable<Declaration> ListDeclarations(string path, string css)
    {
        css = Filler().Replace(css, "");
        var outer = new Stack<Scope>();
        var scope = new Scope();
        var start = 0;
        for (var index = 0; index < css.Length; index++)
        {
            if (css[index] is not ('{' or '}' or ';'))
                continue;
            var text = css[start..index];
            start = index + 1;
            if (css[index] == '{')
            {
                outer.Push(scope);
                scope = Enter(scope, text);
            }
            else if (text.Split(':', 2) is [var name, var value] && Colours.Contains(name))
            {
                if (scope.IsDark || (scope is { IsRoot: true, IsLight: false } && !Adaptive().IsMatch(value)))
                    yield return new(path, name, scope.IsDark);
            }
            if (css[index] == '}' && outer.Count > 0)
                scope = outer.Pop();
        }
    }

    private static Scope Enter(Scope outer, string prelude)
    {
        if (!prelude.StartsWith('@'))
            return outer with { IsRoot = prelude.Split(',').Any(selector => selector is ":root" or "html" or "body") };
        return outer with
        {
            IsDark = outer.IsDark || Has("color-scheme:dark"),
            IsLight = outer.IsLight || Has("color-scheme:light") || Has("@mediaprint"),
        };

        bool Has(string words) => prelude.Contains(words, StringComparison.OrdinalIgnoreCase);
    }

    [GeneratedRegex(@"/\*(?s:.*?)(?:\*/|\z)|[\s\uFEFF]+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Filler();

    // Another variable may have a dark variant, but a colour from the theme's settings has none.
    [GeneratedRegex(@"light-dark\(|var\(--(?!theme-)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Adaptive();

    private readonly record struct Scope(bool IsRoot, bool IsDark, bool IsLight);

    private sealed record Declaration(string Path, string Name, bool IsDark);
}
