using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Removes lines of agencies below a text: initials of editors, the agency's name, <c>ends</c>, its copyright. Readers
/// need none of them.
/// </summary>
internal static partial class ClosingLines
{
    private const int MaxLines = 4;
    private const int MaxLength = 300;

    /// <summary>The text without such lines, and without the agency's name behind the last sentence.</summary>
    public static string Remove(string html, string? agency)
    {
        for (var count = 0; count < MaxLines && FindLastParagraph(html) is var (start, end); count++)
        {
            var text = HtmlCleaner.ExtractText(html[start..end])?.Trim();
            if (text is not null && !IsClosingLine(text, agency))
                return RemoveAgency(html, end);
            html = html.Remove(start, end - start).TrimEnd();
        }
        return html;
    }

    private static bool IsClosingLine(string text, string? agency) =>
        text.Length <= MaxLength
        && (
            text.StartsWith('©')
            || text.StartsWith("View source version on ", StringComparison.Ordinal)
            || Initials().IsMatch(text)
            || IsSignature(text.Split(' '))
            || text.Trim('=', '(', ')', '.', ' ') is var name
                && (NewsAgency.Find(name) is not null || name.Equals(agency, StringComparison.OrdinalIgnoreCase))
        );

    // "AAP RTV ar", "dpa mv yyzz n1": the agency with codes of desks and editors.
    private static bool IsSignature(string[] words) =>
        words.Length is > 1 and < 8
        && NewsAgency.Find(words[0]) is not null
        && words[1..].All(word => word.Length is > 0 and < 5 && (word.All(char.IsUpper) || !word.Any(char.IsUpper)))
        && words[^1].All(char.IsLetterOrDigit);

    // "… on Monday. EFE", "… on Monday. (ANSA)."
    private static string RemoveAgency(string html, int end)
    {
        var close = html.LastIndexOf('<', end - 1);
        var text = html[..close].TrimEnd();
        // "… on Monday.EFE"
        var start = text.AsSpan().TrimEnd(".)").LastIndexOfAny(" \n\t.!?") + 1;
        return
            start > 0
            && text[..start].TrimEnd() is [.., '.' or '!' or '?' or '”' or '"' or '»'] before
            && NewsAgency.Find(text[start..]) is not null
            ? before + html[close..]
            : html;
    }

    // The last paragraph, if no other text is below it.
    private static (int Start, int End)? FindLastParagraph(string html)
    {
        var start = html.LastIndexOf("<p", StringComparison.OrdinalIgnoreCase);
        var end = start < 0 ? -1 : html.IndexOf('>', start);
        // An empty paragraph may be "<p/>".
        if (end > 0 && html[end - 1] != '/')
            end = html.IndexOf("</p>", start, StringComparison.OrdinalIgnoreCase) is >= 0 and var close
                ? close + 3
                : -1;
        return end < 0 || HtmlCleaner.ExtractText(html[(end + 1)..]) is not null ? null : (start, end + 1);
    }

    // "abc/def/gh", "AAP mv/je", "(SDA/mf ba)", "dpa mv yyzz n1 ko", "ends", "(more)", "MORE TO COME mv/je", "-30-"
    [GeneratedRegex(
        @"^(?:(?:[A-Z]{2,5}\s)?[a-z]{2,5}(?:/[a-z]{2,5}){1,7}|\([A-Z]{2,5}\W{1,3}[a-z]{2,4}(?:\W[a-z]{2,4}){0,4}\)"
            + @"|(?:dpa|afp|apa|kna|epd|sda|ats)(?:\s[a-z]{1,4}\d?){2,8}|[\s_*=#-]+|-\s?30\s?-"
            + @"|(?i:[(-]?\s?(?:ends?|ende|fin|fine|more|mehr|suite)\s?[)-]?)"
            + @"|(?i:more\s(?:to\s(?:come|follow)|follows))\W{0,3}(?:\s[a-z]{2,5}(?:/[a-z]{2,5}){0,7})?)$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Initials();
}
