using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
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

    [GeneratedRegex(@"@media ?\(prefers-color-scheme: ?dark\)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex DarkQuery();

    [GeneratedRegex("</(?=style)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, RegexTimeout.Milliseconds)]
    private static partial Regex EndTag();
}
