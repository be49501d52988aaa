using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Text of a telegram. Headline, bylines and notes stand above the first paragraph, each in a line that ends with
/// <c>=</c> (IPTC 7901) or <c>&lt;</c> (ANPA 1312); paragraphs are indented or separated by empty lines.
/// </summary>
internal static partial class TelegramText
{
    private const int MaxHeadLines = 15;
    private const int MaxHeadlineLength = 250;

    // ANPA 1312 begins each row of a table with it.
    private const char RowMark = '\b';

    /// <summary>Reads the text between header and trailer. Slug lines become notes to editors.</summary>
    public static ArticleDraft Read(string text, string? slug)
    {
        var lines = RemoveControls(text).Split('\n').ToList();
        var draft = new ArticleDraft();
        // Everything below it is for editors: contacts, links, plans.
        if (lines.FindIndex(Notebook().IsMatch) is >= 0 and var end)
        {
            draft = draft
                .AddRemoval("the lines below the text", string.Join(' ', lines[end..]))
                .AddOtherTexts(lines[end..]);
            lines = lines[..end];
        }
        var (head, bodyStart) = SplitHead(lines);
        var blocks = ReadBlocks(lines[bodyStart..]);
        // Without marks, the headline is a short first paragraph with others below it.
        while (
            head.TrueForAll(line => IsNote(line, slug))
            && bodyStart == 0
            && blocks is [{ Line: { Length: <= MaxHeadlineLength } first }, _, ..]
            && !first.EndsWith('.')
            && !DatelineWithAgency().IsMatch(first)
        )
        {
            blocks.RemoveAt(0);
            // Kyodo marks the end of a headline with a plus.
            head.Add(first.TrimEnd('+'));
        }
        // It would stand in the middle of the story once the parts are joined.
        if (
            blocks is [_, .., { Line: { } more }]
            && more.Trim('(', ')', '-', ' ').ToUpperInvariant() is "MORE" or "MEHR"
        )
        {
            draft = draft.AddRemoval("the sign-off", more);
            blocks.RemoveAt(blocks.Count - 1);
        }
        var notes = blocks.ToLookup(block => block.Line is { } line && EditorsNote().IsMatch(line));
        draft = ReadHead(draft, head, slug).AddEditorNotes(notes[true].Select(block => block.Line));
        var body = draft.Body + string.Join('\n', notes[false].Select(block => block.Html));
        return draft with { Body = body, Headline = draft.Headline ?? AgencyText.CreateHeadline(body, null) };
    }

    private static bool IsNote(string line, string? slug) =>
        EmbargoNotice.Find(line, out _)
        || IsSlug(line)
        || EditorsNote().IsMatch(line)
        || IsInBrackets(line)
        || EditionMark().IsMatch(line)
        || NewsAgency.Find(line) is not null
        || line.Equals(slug, StringComparison.OrdinalIgnoreCase) && !line.Contains(' ');

    private static bool IsInBrackets(string line) => line is ['(' or '[', .., ')' or ']'];

    private static IReadOnlyList<string> ReadNames(string line) => BylineParser.ParseLine(line, bare: false).Names;

    private static ArticleDraft ReadHead(ArticleDraft draft, List<string> head, string? slug)
    {
        var (rest, hasByline) = (new List<string>(), false);
        foreach (var line in head)
            if (IsNote(line, slug))
                draft = draft.AddEditorNotes(line);
            else if (ReadNames(line) is { Count: > 0 } names)
            {
                var authors = names.Where(name => !NewsAgency.IsAgencyOrDesk(name) && !JobTitle().IsMatch(name));
                (draft, hasByline) = (draft with { Bylines = [.. draft.Bylines, .. authors] }, true);
            }
            else if ((hasByline || line.StartsWith("By ", StringComparison.Ordinal)) && JobTitle().IsMatch(line))
                draft = draft.AddRemoval("the job title", line);
            else
                rest.Add(line);
        // "Expenses" above "Expenses: Mayor resigns", or the header's slug once more: the name of the story.
        if (rest is [var name, var next, ..])
        {
            var isPrefix = next.StartsWith(name + ":", StringComparison.OrdinalIgnoreCase);
            if (isPrefix || name.Equals(slug, StringComparison.OrdinalIgnoreCase))
            {
                draft = draft.AddRemoval("the slug", name);
                rest = [isPrefix ? next[(name.Length + 1)..].Trim() : next, .. rest.Skip(2)];
            }
        }
        return draft with
        {
            Headline = rest.FirstOrDefault(),
            Standfirst = rest.ElementAtOrDefault(1),
            Body = string.Concat(rest.Skip(2).Select(line => HtmlCleaner.ToParagraph(Typeset(line)) + "\n")),
        };
    }

    // The lines above the text that end with a mark, joined where they were wrapped; and where the text begins.
    private static (List<string> Lines, int BodyStart) SplitHead(List<string> lines)
    {
        var (last, previous) = (-1, -1);
        var seen = 0;
        for (var index = 0; index < lines.Count && seen < MaxHeadLines; index++)
        {
            var line = lines[index];
            if (string.IsNullOrWhiteSpace(line))
                continue;
            seen++;
            // The marked line right above a table is its title, unless it is the only one.
            if (line[0] == RowMark && last == index - 1 && previous >= 0 && lines[last].TrimEnd().EndsWith('='))
                last = previous;
            if (line is [RowMark, ..] or [' ' or '\t', .., '.'] || DatelineWithAgency().IsMatch(line.Trim()))
                break;
            if (line[0] == '^' || line.TrimEnd()[^1] is '=' or '<')
                (previous, last) = (last, index);
        }
        var (head, open) = (new List<string>(), new StringBuilder());
        for (var index = 0; index <= last; index++)
        {
            var line = lines[index].Trim();
            var text = line.Trim('^', '<', '=', ' ');
            // A line without a mark goes on in the next one, unless that begins anew.
            if (
                line.Length == 0
                || line[0] == '^'
                || JobTitle().IsMatch(text) && ReadNames(open.ToString()).Count > 0
                || ReadNames(text).Count > 0
                || text.StartsWith("By ", StringComparison.Ordinal)
            )
                Close();
            open.Append(open.Length > 0 ? " " : "").Append(text);
            var isWhole =
                line.EndsWith('=')
                || line.EndsWith('<')
                || IsInBrackets(text)
                || IsSlug(text)
                || EditionMark().IsMatch(text);
            if (isWhole)
                Close();
        }
        Close();
        return (head, last + 1);

        void Close()
        {
            if (WhiteSpace.Collapse(open.ToString()).Trim() is { Length: > 0 } line)
                head.Add(line);
            open.Clear();
        }
    }

    // Line is the text of a paragraph, and null for a table.
    private static List<(string? Line, string Html)> ReadBlocks(List<string> lines)
    {
        var blocks = new List<(string? Line, string Html)>();
        for (var (at, end) = (0, 0); at < lines.Count; at = end)
        {
            var isTable = lines[at] is [RowMark, ..];
            end = lines.FindIndex(at, line => line is [RowMark, ..] != isTable) is >= 0 and var next
                ? next
                : lines.Count;
            if (isTable)
                blocks.Add((null, $"<table>{string.Concat(lines[at..end].Select(WriteRow))}</table>"));
            else
                blocks.AddRange(
                    from block in TypedText.Split([.. lines[at..end].SelectMany(RemoveMarks)])
                    where block.Text.Any(char.IsLetterOrDigit)
                    let line = block.IsTable ? null : Typeset(block.Text)
                    select (
                        line,
                        line is null ? $"<pre>{HtmlCleaner.Escape(block.Text)}</pre>" : HtmlCleaner.ToParagraph(line)
                    )
                );
        }
        return blocks;
    }

    // A marked line starts a paragraph, and the line below a slug or a closing mark does too.
    private static string[] RemoveMarks(string line, int index) =>
        line.TrimEnd() switch
        {
            ['^', .. var text, '=' or '<'] => ["", text, ""],
            ['^', .. var text] => ["", text],
            var text => index < 2 && IsSlug(text) ? [text, ""] : [text.TrimEnd('<')],
        };

    // The typesetter's font has ½ in the place of the brace.
    private static string WriteRow(string line)
    {
        var tag = line is [_, '^', ..] ? "th" : "td";
        var cells = line.Trim(RowMark, '^', '<', '=', ' ').Replace('{', '½').Split(';');
        return $"<tr>{string.Concat(cells.Select(cell => $"<{tag}>{HtmlCleaner.Escape(cell.Trim())}</{tag}>"))}</tr>";
    }

    /// <summary>Whether a line is the name under which editors file a story: <c>BC-AL--Fire, 1st Ld</c>.</summary>
    public static bool IsSlug(string line) => line.Length < 200 && Slug().IsMatch(line);

    [GeneratedRegex(
        @"^(?:(?-i:(?:BC|AM|PM)-[A-Z-]).*|/?[!-~]+/[!-~]*(?:\s\([^)]*\))?|[!-~]*[-_][!-~]*[-_][!-~]*"
            + @"|.*,\s?\d(?:st|nd|rd|th)\s(?:ld|lead|take|add)\b.*)$",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Slug();

    [GeneratedRegex(
        @"^\W{0,3}(?:eds|editors):" + @"|^(?:\p{L}{2,10}\s)?(?:photo|graphic)s?(?:,?\s[a-z]{2,5}[\d-]{2,9})+$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EditorsNote();

    // Teleprinters had neither quotation marks nor dashes.
    private static string Typeset(string text) => text.Replace("``", "“").Replace("''", "”").Replace(" _ ", " — ");

    // Instructions to the typesetter stand between a form feed and a vertical tab.
    private static string RemoveControls(string text) =>
        Controls().Replace(Instructions().Replace(text.ReplaceLineEndings("\n"), ""), " ").Replace("NNNN", "");

    [GeneratedRegex(@"\f[^\v\n]{0,80}\v", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Instructions();

    [GeneratedRegex(@"[\u0000-\u0007\u000B-\u001F\u007F]|(?<=.)\u0008", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Controls();

    [GeneratedRegex(
        @"^\p{Lu}[^.!?]{1,80}?\([^)]{2,40}\)\s?(?:[-–—:_]|\p{Lu})",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex DatelineWithAgency();

    // "Northlight Writer" below an author.
    [GeneratedRegex(
        @"^(?:[\p{L}.-]{1,30}\s){0,4}(?:(?:writer|correspondent|reporter|editor)s?"
            + @"|redakteur(?:in)?|korrespondent(?:in)?)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex JobTitle();

    // "REFILE", "1ST LEAD", "2. ZUSAMMENFASSUNG"
    [GeneratedRegex(
        @"^(?:\d{1,2}(?:ST|ND|RD|TH|\.)\s)?(?:REFILE|LEAD|NET|UPDATE|URGENT|CORRECTION|CORRECTED|REPEAT|"
            + @"ROUNDUP|WRAP(?:UP)?"
            + @"|EXTRA|EILMELDUNG|EIL|KORREKTUR|BERICHTIGUNG|WIEDERHOLUNG|ZUSAMMENFASSUNG|NEU)(?:\s\d{1,4})?$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EditionMark();

    [GeneratedRegex(
        @"^\s*(?:(?:#+\s*)?(?:\w{3}-)?(?:notizblock|redaktionelle\s?hinweise)|#+\s*(?:notebook|note\sto\seditors"
            + @"|editorial\scontacts)|\*\s\*\s\*\s\*|==\s?\p{L}{2,20}):?\s*$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Notebook();
}
