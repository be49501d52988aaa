using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;

namespace Broadsheet.Text.Html;

/// <summary>Finds what an element says by its look alone. Styles are removed, but their meaning must stay.</summary>
internal static partial class ElementAppearance
{
    // A longer hidden text is the rest of the article, which a script would show.
    private const int MaxHiddenText = 300;
    private const int MaxEmoji = 16;

    /// <summary>The element that does the same as its style: <c>s</c>, <c>sup</c>, <c>sub</c> or null.</summary>
    public static string? FindTag(IElement element) =>
        element.GetAttribute("style") is not { } style ? null
        : style.Contains("line-through", StringComparison.OrdinalIgnoreCase) ? "s"
        : Raised().Match(style) is { Success: true } raised ? raised.Groups[1].Value.ToLowerInvariant()
        : null;

    /// <summary>
    /// Whether an element has words that readers of the source do not see. Formulas are hidden behind their pictures.
    /// </summary>
    public static bool IsHiddenText(IElement element) =>
        (
            element.GetAttribute("hidden") is not (null or "until-found")
            || element.GetAttribute("style") is { } style && Hidden().IsMatch(style)
        )
        && HtmlCleaner.ExtractShortText(element, MaxHiddenText) is not null
        && element.FirstElementChild?.LocalName != "math";

    /// <summary>The sign that an element shows: a box to tick, or an emoji as a picture. Null for others.</summary>
    public static string? FindSign(IElement element) =>
        element.LocalName switch
        {
            "input" when element.GetAttribute("type") == "checkbox" && element.HasAttribute("disabled") =>
                element.HasAttribute("checked") ? "☑" : "☐",
            "img"
                when element.GetAttribute("alt") is { Length: > 0 and <= MaxEmoji } alt
                    && (element.ClassList.Contains("emoji") || element.ClassList.Contains("wp-smiley")) => alt,
            _ => null,
        };

    [GeneratedRegex(@"vertical-align\s?:\s?(sup|sub)", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Raised();

    [GeneratedRegex(@"(?<![\w-])display\s?:\s?none", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Hidden();
}
