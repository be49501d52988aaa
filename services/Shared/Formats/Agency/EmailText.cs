using AngleSharp.Dom;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads the text of an e-mail without quoted messages, copied headers and the signature, and lists each. Words alone
/// remove only a few short lines. If more follows them, the text stays whole and gets a doubt.
/// </summary>
internal static class EmailText
{
    private const int MaxHeaderLines = 12;
    private const int MaxFieldName = 20;
    private const int MaxFooterLines = 10;
    private const int MaxFooterWords = 10;
    private const int MinSentenceWords = 4;
    private const int MinPhoneDigits = 7;

    /// <summary>Reads a part in plain text.</summary>
    public static ArticleDraft ReadPlain(string text, bool isForwarded)
    {
        var given = text.ReplaceLineEndings("\n").Split('\n');
        // Some programs quote the message that they forward.
        var isQuoted =
            isForwarded && given.Any(line => line is ['>', ..] && EmailWords.Contains("senders", FindField(line)));
        var lines = given
            .Select(line => new Line(isQuoted && line is ['>', ..] ? line[1..].Trim() : line, []))
            .ToList();
        var draft = RemoveFrame(new ArticleDraft(), lines, isForwarded);
        var paragraphs = string.Join('\n', lines.Select(line => line.Text.Trim())).Split("\n\n");
        return draft with
        {
            Body = string.Concat(
                paragraphs.Select(block => PlainText.ToLine(block)).OfType<string>().Select(HtmlCleaner.ToParagraph)
            ),
        };
    }

    /// <summary>Reads a part in HTML.</summary>
    public static ArticleDraft ReadHtml(string html, bool isForwarded)
    {
        var draft = new ArticleDraft { Body = html };
        if (HtmlCleaner.Parse(html) is not { Ok: true, Value.Body: { } body })
            return draft;
        var marked =
            "[style*='display:none'], [style*='display: none'], img[src^='cid:'], .gmail_signature, .moz-signature"
            + (isForwarded ? "" : ", blockquote[type=cite], blockquote.gmail_quote");
        var removed = new List<Line>();
        foreach (var element in body.QuerySelectorAll(marked).Where(element => body.Contains(element)))
        {
            AddLines(element, removed, breaks: 1);
            element.Remove();
        }
        draft = Remove(draft.AddOtherTexts(removed.Select(line => line.Text)), "hidden or quoted text", removed);
        var lines = new List<Line>();
        AddLines(body, lines, breaks: 1);
        return RemoveFrame(draft, lines, isForwarded) with { Body = body.InnerHtml };
    }

    /// <summary>The number of lines of a copied header that begins at an index; 0 if there is none.</summary>
    public static int MeasureHeader(IReadOnlyList<string> lines, int at)
    {
        if (
            !EmailWords.Contains("senders", FindField(lines[at]))
            && !EmailWords.Contains("subjects", FindField(lines[at]))
        )
            return 0;
        // A list of recipients may be wrapped.
        var names = Enumerable
            .Range(at, Math.Min(MaxHeaderLines, lines.Count - at))
            .TakeWhile(index => FindField(lines[index]) is not null || lines[index].Contains('@'))
            .Select(index => FindField(lines[index]))
            .ToList();
        return
            names.Exists(name => EmailWords.Contains("senders", name))
            && names.Exists(name => EmailWords.Contains("subjects", name))
            ? names.Count
            : 0;
    }

    private static string? FindField(string line) =>
        EmailWords.FindLabel(line) is { Length: <= MaxFieldName } name ? name : null;

    private static void AddLines(IElement element, List<Line> lines, int breaks)
    {
        AddBreaks();
        foreach (var node in element.ChildNodes)
            if (node is IText || node is IElement { LocalName: "img" })
                lines[^1].Nodes.Add(node);
            else if (node is IElement { LocalName: "br" })
                lines.Add(new(null, []));
            else if (node is IElement { LocalName: not ("style" or "script") } child)
                AddLines(
                    child,
                    lines,
                    child.LocalName is "p" or "h1" or "h2" or "h3" ? 2
                        : child.LocalName is "div" or "li" or "tr" or "blockquote" ? 1
                        : 0
                );
        AddBreaks();

        void AddBreaks()
        {
            if (breaks == 2 || breaks == 1 && lines is not [.., { Nodes: [] }])
                lines.AddRange(Enumerable.Range(0, breaks).Select(_ => new Line(null, [])));
        }
    }

    private static ArticleDraft RemoveFrame(ArticleDraft draft, List<Line> lines, bool isForwarded)
    {
        var texts = lines.ConvertAll(line => line.Text);
        draft = draft.AddOtherTexts(texts);
        for (var (at, start) = (0, 0); at < lines.Count; at++)
        {
            ReadingBudget.ThrowIfExceeded();
            if (MeasureHeader(texts, at) is not (> 0 and var length))
                continue;
            // "-----Original Message-----", "Begin forwarded message:"
            var above = lines[start..at].FindAll(line => line.HasText);
            var rule = above.TakeLast(1).Where(line => line.Text.Trim() is ['-' or '_', ..] or [.., ':']).ToList();
            if (!isForwarded && above.Count > rule.Count)
            {
                draft = Remove(draft, "the earlier message", [.. rule, .. lines[at..]]);
                break;
            }
            draft = Remove(draft, "the copied header", [.. rule, .. lines.GetRange(at, length)]);
            draft = draft.AddEditorNotes(string.Join(' ', above.Select(line => line.Text)));
            above.ForEach(line => line.Clear());
            start = at + length;
            at = start - 1;
        }
        if (lines.FindIndex(line => line.Text == "-- ") is >= 0 and var signature)
            draft = Remove(draft, "the signature", lines[signature..]);
        var rest = lines.FindAll(line => line.HasText);
        // The line above a quotation names its author, with the address.
        var quoted = rest.Where(
            (line, at) =>
                line.Text[0] == '>'
                || line.Text.Contains('@') && line.Text.EndsWith(':') && rest.ElementAtOrDefault(at + 1)?.Text[0] == '>'
        );
        draft = Remove(draft, "the quoted lines", [.. quoted]);
        var openings = rest.Where(line => line.HasText).TakeWhile(line => EmailWords.Contains("openings", line.Text));
        return RemoveFooter(Remove(draft, "the label", [.. openings]), lines);
    }

    private static ArticleDraft RemoveFooter(ArticleDraft draft, List<Line> lines)
    {
        var first = lines.FindIndex(line => line.HasText);
        var start = lines.FindIndex(first + 1, line => IsFooterStart(line.Text.Trim()));
        if (start < 0)
            return draft;
        var footer = lines[start..].Where(line => line.HasText).Select(line => line.Text.Trim()).ToList();
        return
            footer.Count <= MaxFooterLines && !footer.Exists(line => IsProse(line) || EmailWords.Begins("notes", line))
            ? Remove(draft, "the closing lines", lines[start..])
            : draft.AddDoubt(
                $"The e-mail may have contacts or notes that are not for readers, "
                    + $"from “{PlainText.ToLine(footer[0], 80)}” on."
            );
    }

    // A line in lower case goes on with a sentence that was wrapped.
    private static bool IsFooterStart(string line) =>
        line.Length > 0
        && !char.IsLower(line[0])
        && (
            line is "--" or "###" or "# # #"
            || EmailWords.Contains("closings", line)
            || EmailWords.Begins("closings", EmailWords.FindLabel(line))
            || EmailWords.Begins("footers", line)
            || EmailWords.Begins("notes", line)
        );

    private static bool IsProse(string line)
    {
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Count(word => word.Any(char.IsLetter));
        var hasContact =
            line.Contains('@')
            || line.Contains("://", StringComparison.Ordinal)
            || line.Count(char.IsAsciiDigit) >= MinPhoneDigits;
        return hasContact
            ? words > 2 * MaxFooterWords
            : words > MaxFooterWords || words >= MinSentenceWords && line[^1] is '.' or '!' or '?' or '”' or '"';
    }

    private static ArticleDraft Remove(ArticleDraft draft, string what, List<Line> lines)
    {
        var text = string.Join(' ', lines.Select(line => line.Text));
        lines.ForEach(line => line.Clear());
        return string.IsNullOrWhiteSpace(text) ? draft : draft.AddRemoval(what, text);
    }

    // A line of plain text, or the nodes that form one in HTML.
    private sealed class Line(string? text, List<INode> nodes)
    {
        public List<INode> Nodes => nodes;

        public string Text => text ??= string.Concat(nodes.Select(node => node.TextContent)).TrimStart();

        public bool HasText => !string.IsNullOrWhiteSpace(Text);

        public void Clear()
        {
            nodes.ForEach(node => node.Parent?.RemoveChild(node));
            text = "";
        }
    }
}
