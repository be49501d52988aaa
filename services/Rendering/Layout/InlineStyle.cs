using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Layout;

/// <summary>
/// A stylesheet inlined in the page, so that the page can be read without another request. The page's
/// Content-Security-Policy allows it by its hash (CSP level 3, section 2.3.1). No other inline style is applied, nor
/// are <c>style</c> attributes.
/// </summary>
internal sealed partial class InlineStyle
{
    private InlineStyle? light;
    private InlineStyle? dark;

    private InlineStyle(string text)
    {
        Text = text;
        Element = SafeHtml.FromTrusted($"<style>{text}</style>\n");
        Hash = HashOf(text);
    }

    /// <summary>The stylesheet of the built-in theme, minified.</summary>
    public static InlineStyle Site { get; } =
        Create(EmbeddedAssets.ReadText("site.css") + EmbeddedAssets.ReadText("built-in.css") + PlaceholderColours.Css);

    /// <summary>The CSS rules.</summary>
    public string Text { get; }

    /// <summary>Hash for the Content-Security-Policy: <c>sha256-…</c></summary>
    public string Hash { get; }

    /// <summary>Hash of an element's text, as the Content-Security-Policy names it.</summary>
    public static string HashOf(string text) =>
        "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    /// <summary>
    /// Creates a stylesheet from trusted or checked rules. A <c>&lt;</c> is rejected, because it could end the element.
    /// </summary>
    public static InlineStyle Create(string rules) =>
        rules.Contains('<', StringComparison.Ordinal)
            ? throw new ArgumentException("CSS rules must not contain '<'.", nameof(rules))
            : new(rules);

    /// <summary>
    /// Creates a stylesheet from any text. Only <c>&lt;/style</c> ends the element (HTML, 13.2.5.14); with a backslash
    /// it means the same to CSS. Line ends and NUL are changed as browsers do before they compute the hash.
    /// </summary>
    public static InlineStyle FromEditor(string rules) =>
        new(
            EndTag()
                .Replace(rules, @"<\/")
                .Replace("\r\n", "\n", StringComparison.Ordinal)
                .Replace('\r', '\n')
                .Replace('\0', '\uFFFD')
        );

    /// <summary>
    /// The stylesheet for pages on which no element has one of these classes: without the rules for such elements. The
    /// order of all others stays.
    /// </summary>
    public InlineStyle Without(params IReadOnlyCollection<string> classes)
    {
        return Create(EmptyGroups().Replace(Rules().Replace(Text, rule => IsNeeded(rule) ? rule.Value : ""), ""));

        // A selector in brackets, as in :not(.lead), need not be on the page.
        bool IsNeeded(Match rule) =>
            Brackets()
                .Replace(Brackets().Replace(rule.Groups[1].Value, ""), "")
                .Split(',')
                .Any(selector => !Classes().Matches(selector).Any(name => classes.Contains(name.Groups[1].Value)));
    }

    /// <summary>Replaces each selector, or drops it for null. A rule without selectors is dropped too.</summary>
    public InlineStyle RewriteSelectors(Func<string, string?> rewrite)
    {
        return Create(EmptyGroups().Replace(Rules().Replace(Text, RewriteRule), ""));

        string RewriteRule(Match rule)
        {
            var list = rule.Groups[1].Value;
            var kept = string.Join(',', SplitSelectors(list).Select(rewrite).OfType<string>());
            return kept is "" ? "" : kept + rule.Value[list.Length..];
        }
    }

    public static IEnumerable<string> ListClasses(string selector) =>
        Classes().Matches(selector).Select(name => name.Groups[1].Value);

    /// <summary>The same rules with one colour scheme, whichever the reader's device prefers.</summary>
    public InlineStyle ForScheme(ColourScheme scheme) =>
        scheme switch
        {
            ColourScheme.Light => light ??= FixScheme("only light", "@media not all"),
            ColourScheme.Dark => dark ??= FixScheme("dark", "@media screen"),
            _ => this,
        };

    /// <summary>The <c>style</c> element.</summary>
    public SafeHtml Element { get; }

    /// <summary>The same rules in a cascade layer, so that any rule of a theme wins whatever its selector.</summary>
    public InlineStyle Layered => field ??= new($"@layer base{{{Text}}}");

    private InlineStyle FixScheme(string name, string darkQuery) =>
        new(
            DarkQuery()
                .Replace(Text, darkQuery)
                .Replace("color-scheme:light dark", "color-scheme:" + name, StringComparison.Ordinal)
        );

    private static IEnumerable<string> SplitSelectors(string list)
    {
        var start = 0;
        var depth = 0;
        foreach (var (place, sign) in list.Index())
            if (sign is '(' or ')')
                depth += sign == '(' ? 1 : -1;
            else if (sign == ',' && depth == 0)
            {
                yield return list[start..place];
                start = place + 1;
            }
        yield return list[start..];
    }

    [GeneratedRegex(@"@media ?\(prefers-color-scheme: ?dark\)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex DarkQuery();

    [GeneratedRegex("</(?=style)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, RegexTimeout.Milliseconds)]
    private static partial Regex EndTag();

    [GeneratedRegex(@"([^{}]+)\{[^{}]*\}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Rules();

    [GeneratedRegex(@"@[^{}]+\{\}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex EmptyGroups();

    [GeneratedRegex(@"\([^()]*\)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Brackets();

    [GeneratedRegex(@"\.([a-z][\w-]*)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Classes();
}
