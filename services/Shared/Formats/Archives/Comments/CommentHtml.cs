using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.Comments;

/// <summary>
/// Converts a comment to plain text with its paragraphs, line breaks and link targets. Comments mix tags with typed
/// text such as <c>a&lt;b</c> or <c>&lt;grin&gt;</c>, which an HTML parser would swallow.
/// </summary>
internal sealed partial class CommentHtml
{
    private const int MaxNameLength = 100;
    private const int MaxListIndents = 5;

    private static readonly HashSet<string> InlineTags =
    [
        .. "A ABBR ACRONYM B BDI BDO BIG BR CITE CODE DEL DFN EM FONT I IMG INS KBD MARK Q S SAMP SMALL".Split(' '),
        .. "SPAN SPOILER STRIKE STRONG SUB SUP TIME TT U VAR WBR".Split(' '),
    ];

    private readonly StringBuilder text = new();
    private readonly Uri? page;

    // The next number of each open list; null for one with bullets.
    private readonly Stack<int?> lists = new();
    private (string Url, int Start)? link;
    private int quoteDepth;
    private int quoteStart;

    private CommentHtml(Uri? page) => this.page = page;

    /// <summary>The text of a comment. Relative links are resolved against its page.</summary>
    public static string ToText(string? html, Uri? page)
    {
        var converter = new CommentHtml(page);
        converter.Add((html ?? "").ReplaceLineEndings("\n"));
        return Tidy(converter.text.ToString());
    }

    /// <summary>An author's name. WordPress stores names with entities.</summary>
    public static string ToName(string? html) => PlainText.ToLine(ToText(html, null), MaxNameLength) ?? "";

    private static string Tidy(string text)
    {
        var lines = PlainText.Clean(text).Split('\n').Select(line => line.TrimEnd()).ToList();
        return string.Join('\n', lines.Where((line, at) => line != "" || (at > 0 && lines[at - 1] != ""))).Trim();
    }

    private void Add(string html)
    {
        var position = 0;
        for (var tag = Markup().Match(html); tag.Success; tag = tag.NextMatch())
        {
            var name = tag.Groups["name"].Value.ToUpperInvariant();
            var isKnown =
                InlineTags.Contains(name) || HtmlTags.BlockTags.Contains(name) || HtmlTags.SkippedTags.Contains(name);
            if (name != "" && !isKnown && !tag.Groups["attributes"].Success)
                continue;
            AddText(html[position..tag.Index]);
            AddTag(name, tag.Value, tag.Groups["end"].Success);
            position = tag.Index + tag.Length;
            // Editors write a line end after the tag that makes one.
            if (name is "BR" or "LI" && html.AsSpan(position).StartsWith('\n'))
                position++;
        }
        AddText(html[position..]);
        EndLink();
    }

    private void AddText(string html) => text.Append(WebUtility.HtmlDecode(SurrogatePairs.Decode(html)));

    private void AddTag(string name, string tag, bool isEnd)
    {
        if (name == "A")
        {
            EndLink();
            link = FindUrl(tag, "href") is { } url ? (url, text.Length) : null;
        }
        else if (name == "BLOCKQUOTE")
            AddQuoteTag(isEnd);
        else if (name is "UL" or "OL")
            AddListTag(name == "OL", isEnd);
        else if (name == "LI")
            text.Append(isEnd ? "" : BeginItem());
        else if (name is "DEL" or "S" or "STRIKE")
            text.Append("~~");
        else if (name == "SUP")
            text.Append(isEnd ? "" : "^");
        else if (name is "TD" or "TH")
            text.Append(isEnd ? " " : "");
        else if (name is "BR" or "TR")
            text.Append(isEnd && name == "TR" ? "" : "\n");
        else if (HtmlTags.BlockTags.Contains(name))
            text.Append("\n\n");
        else if (name is "IMG" or "IFRAME" or "VIDEO" or "AUDIO" or "SOURCE" or "EMBED")
            AddMedium(tag);
    }

    private void AddListTag(bool isNumbered, bool isEnd)
    {
        if (isEnd)
            lists.TryPop(out _);
        if (lists.Count == 0)
            text.Append("\n\n");
        if (!isEnd)
            lists.Push(isNumbered ? 1 : null);
    }

    private string BeginItem()
    {
        var indent = new string(' ', 2 * Math.Clamp(lists.Count - 1, 0, MaxListIndents));
        if (!lists.TryPeek(out var number) || number is null)
            return $"\n{indent}- ";
        lists.Push(lists.Pop() + 1);
        return string.Create(CultureInfo.InvariantCulture, $"\n{indent}{number}. ");
    }

    private void AddMedium(string tag)
    {
        var alt = ArchiveHtml.FindAttribute(tag, "alt");
        // WordPress shows an emoji as a picture, with the character as its text.
        var isEmoji = ArchiveHtml.FindAttribute(tag, "class") is "wp-smiley" or "emoji";
        var url = isEmoji ? null : FindUrl(tag, "src");
        if (url is null)
            text.Append(alt);
        else
            text.Append(alt is null ? $" {url} " : $"{alt} ({url})");
    }

    // Without marks, the quoted words would pass for the commenter's own.
    private void AddQuoteTag(bool isEnd)
    {
        EndLink();
        if (!isEnd && quoteDepth++ == 0)
            quoteStart = text.Length;
        else if (isEnd && quoteDepth > 0 && --quoteDepth == 0)
        {
            var quote = Tidy(text.ToString(quoteStart, text.Length - quoteStart));
            text.Length = quoteStart;
            text.Append("\n\n").Append(quote == "" ? "" : "> " + quote.Replace("\n", "\n> "));
        }
        text.Append("\n\n");
    }

    private void EndLink()
    {
        if (link is not var (url, start))
            return;
        link = null;
        var label = text.ToString(start, text.Length - start).Trim();
        // Disqus shortens a typed URL in the label.
        var shown = label.TrimEnd('.', '…');
        var isUrl = shown.Contains('.') && url.Contains(shown, StringComparison.OrdinalIgnoreCase);
        if (isUrl || label == "")
            text.Remove(start, text.Length - start).Append(url);
        else
            text.Append(" (").Append(url).Append(')');
    }

    private string? FindUrl(string tag, string attribute) =>
        WebAddress.ResolveToText(ArchiveHtml.FindAttribute(tag, attribute), page);

    // A tag's first attribute must have a value, so that "a<b and c>d" is text.
    [GeneratedRegex(
        @"<!--[^<>]*>|<(?:script|style)\b[^<>]*>[^<]*</(?:script|style)>|<(?<end>/)?(?<name>(?>[a-z][a-z0-9]*))"
            + """(?:(?<attributes>(?>\s+[\w:-]+\s*)=(?>(?:"[^"<]*"|[^<>])*))|(?>\s*)/?)>""",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Markup();
}
