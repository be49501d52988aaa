using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;

namespace Broadsheet.Rendering.Layout;

/// <summary>
/// A stylesheet inlined in the page, so that the page can be read without another request. The page's
/// Content-Security-Policy allows it by its hash (CSP level 3, section 2.3.1). No other inline style is applied, nor
/// are <c>style</c> attributes.
/// </summary>
internal sealed partial class InlineStyle
{
    private InlineStyle(string text)
    {
        Text = text;
        Element = SafeHtml.FromTrusted($"<style>{text}</style>\n");
        Hash = HashOf(text);
    }

    /// <summary>The site's stylesheet, minified.</summary>
    public static InlineStyle Site { get; } = Create(EmbeddedAssets.ReadText("site.css") + PlaceholderColours.Css);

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

    /// <summary>The <c>style</c> element.</summary>
    public SafeHtml Element { get; }

    /// <summary>The same rules in a cascade layer, so that any rule of a theme wins whatever its selector.</summary>
    public InlineStyle Layered => field ??= new($"@layer base{{{Text}}}");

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
