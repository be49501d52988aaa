using System.Globalization;
using System.Text;
using AngleSharp.Html;
using AngleSharp.Html.Parser;
using AngleSharp.Text;

namespace Broadsheet.Rendering.Themes;

/// <summary>The words of a page's part, in a form that a theme's choice of case and spacing does not change.</summary>
/// <param name="Url">The target without query and fragment if the part is a link; else null.</param>
/// <param name="Text">The result of <see cref="Fold"/>.</param>
internal sealed record PageWords(string? Url, string Text)
{
    /// <summary>
    /// Splits a page into its links and the text between them, without what browsers do not show. It builds no tree,
    /// because it runs while a reader waits.
    /// </summary>
    public static List<PageWords> Split(string html)
    {
        using var tokenizer = new HtmlTokenizer(
            new TextSource(new StringTextSource(html)),
            HtmlEntityProvider.ResolverExtended
        );
        tokenizer.DisableElementPositionTracking = true;
        tokenizer.ShouldEmitAttribute = (ref _, name) => name.Span is "href";
        var parts = new List<PageWords>();
        var text = new StringBuilder();
        string? url = null;
        var hiddenDepth = 0;
        while (true)
        {
            ref var token = ref tokenizer.GetStructToken();
            var isStart = token.Type == HtmlTokenType.StartTag;
            switch (token.Type)
            {
                case HtmlTokenType.Character when hiddenDepth == 0:
                    text.Append(token.Data.Memory.Span);
                    break;
                case HtmlTokenType.StartTag or HtmlTokenType.EndTag when IsHidden(token.Name.Memory.Span):
                    hiddenDepth = isStart ? hiddenDepth + 1 : Math.Max(hiddenDepth - 1, 0);
                    if (isStart && token.Name != "template")
                        tokenizer.State = token.Name == "script" ? HtmlParseMode.Script : HtmlParseMode.Rawtext;
                    break;
                case HtmlTokenType.StartTag or HtmlTokenType.EndTag when hiddenDepth == 0 && token.Name == "a":
                    parts.Add(new(url, Fold(text.ToString())));
                    text.Clear();
                    url = isStart ? token.GetAttribute("href").ToString().Split('?', '#')[0] : null;
                    break;
                case HtmlTokenType.EndOfFile:
                    return [.. parts, new(url, Fold(text.ToString()))];
            }
        }
    }

    public static string Join(IEnumerable<PageWords> parts) => string.Concat(parts.Select(part => part.Text));

    // Liquid's upcase and downcase also map ß and the Turkish i, which .NET leaves alone.
    public static string Fold(string text)
    {
        var folded = new StringBuilder(text.Length);
        foreach (var sign in text)
            if (
                !char.IsWhiteSpace(sign)
                && !char.IsControl(sign)
                && char.GetUnicodeCategory(sign) != UnicodeCategory.NonSpacingMark
            )
                folded.Append(sign is 'ı' or 'İ' ? 'I' : char.ToUpperInvariant(sign));
        return folded.Replace("ß", "SS").ToString();
    }

    private static bool IsHidden(ReadOnlySpan<char> element) => element is "script" or "style" or "template";
}
