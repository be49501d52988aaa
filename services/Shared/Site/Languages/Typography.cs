namespace Broadsheet.Site.Languages;

/// <summary>
/// The spaces around punctuation. They are applied when a page or a mail is written, so stored text stays as it is.
/// </summary>
public static class Typography
{
    private const char NoBreakSpace = '\u00A0';

    // Their text is code, or a form sends it back.
    private static readonly string[] VerbatimElements =
    [
        "code",
        "kbd",
        "option",
        "pre",
        "samp",
        "script",
        "style",
        "textarea",
    ];

    public static bool IsFrench(string language) =>
        language.Split('-')[0].Equals("fr", StringComparison.OrdinalIgnoreCase);

    /// <summary>The colon after a label, with the space that French has before it.</summary>
    public static string GetColon(string language) => IsFrench(language) ? NoBreakSpace + ":" : ":";

    public static string Label(string language, string label, string text) => $"{label}{GetColon(language)} {text}";

    /// <summary>
    /// Keeps punctuation on the line of its word: an existing space before <c>: ; ? ! »</c> or after <c>«</c> becomes
    /// a no-break one. No space is added, so times, URLs and Canadian usage stay as they were typed.
    /// </summary>
    public static string BindText(string text, string language) =>
        IsFrench(language) ? string.Create(text.Length, text, static (copy, source) =>
            {
                source.CopyTo(copy);
                Bind(copy);
            }) : text;

    /// <inheritdoc cref="BindHtml(Span{char})"/>
    public static string BindHtml(string html) => HasFrench(html) ? BindCopy(html) : html;

    /// <summary>Does the same to a part of a page or mail, whose language is declared outside it.</summary>
    public static string BindHtml(string html, string language) => IsFrench(language) ? BindCopy(html) : BindHtml(html);

    /// <summary>Does the same to the text of HTML that has any French. Tags and code are left alone.</summary>
    public static void BindHtml(Span<char> html)
    {
        if (HasFrench(html))
            BindBetweenTags(html);
    }

    private static string BindCopy(string html) => string.Create(html.Length, html, static (copy, source) =>
        {
            source.CopyTo(copy);
            BindBetweenTags(copy);
        });

    private static void BindBetweenTags(Span<char> html)
    {
        while (html.IndexOf('<') is >= 0 and var start)
        {
            var text = html[..start];
            Bind(text);
            html = html[(start + MeasureMarkup(html[start..]))..];
            // Selecting a word often takes its space along, as in "<b>mot </b>:".
            if (text.EndsWith(' ') && BeginsWithMark(html))
                text[^1] = NoBreakSpace;
        }
        Bind(html);
    }

    private static bool HasFrench(ReadOnlySpan<char> html) => html.Contains(" lang=\"fr", StringComparison.Ordinal);

    private static void Bind(Span<char> text)
    {
        for (var at = 0; at < text.Length; at++)
        {
            if (text[at] != ' ')
                continue;
            var followsQuote = at > 0 && text[at - 1] == '«';
            if (followsQuote || BeginsWithMark(text[(at + 1)..]))
                text[at] = NoBreakSpace;
        }
    }

    // In " :root" and " ?q=1" the sign begins a word.
    private static bool BeginsWithMark(ReadOnlySpan<char> text) =>
        text is [':' or ';' or '?' or '!' or '»', ..] && (text.Length == 1 || !char.IsLetterOrDigit(text[1]));

    // The length of the tag at the start, with the content of a verbatim element.
    private static int MeasureMarkup(ReadOnlySpan<char> html)
    {
        var length = MeasureTag(html);
        var nameLength = html[1..length].IndexOfAny(" \t\r\n>");
        foreach (var name in VerbatimElements)
        {
            if (nameLength != name.Length || !html[1..].StartsWith(name, StringComparison.OrdinalIgnoreCase))
                continue;
            var end = html[length..].IndexOf("</" + name, StringComparison.OrdinalIgnoreCase);
            return end < 0 ? html.Length : length + end;
        }
        return length;
    }

    private static int MeasureTag(ReadOnlySpan<char> html)
    {
        for (var at = 1; at < html.Length; at++)
        {
            if (html[at] == '>')
                return at + 1;
            if (html[at] is '"' or '\'' && html[at - 1] == '=')
                at += html[(at + 1)..].IndexOf(html[at]) + 1;
        }
        return html.Length;
    }
}
