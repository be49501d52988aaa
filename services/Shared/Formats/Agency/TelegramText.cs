using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Text of a telegram. Headline, bylines and notes stand above the first paragraph, each in a line that ends with
/// <c>=</c> (IPTC 7901) or <c>&lt;</c> (ANPA 1312); paragraphs are indented or separated by empty lines.
/// </summary>
internal sealed partial record TelegramText
{
    private const int MaxHeadLines = 15;
    private const int MaxHeadlineLength = 250;

    public string? Headline { get; private init; }

    public string? Standfirst { get; private init; }

    public IReadOnlyList<string> Bylines { get; private init; } = [];

    public string Html { get; private init; } = "";

    /// <summary>Slug lines and notes above the text, which may say that it is a part of a story.</summary>
    public string Marks { get; private init; } = "";

    /// <summary>Reads the text between header and trailer.</summary>
    public static TelegramText Read(string text, string? slug)
    {
        var lines = RemoveControls(text).Split('\n').ToList();
        var (head, bodyStart) = SplitHead(lines);
        var (paragraphs, notes) = (ReadParagraphs(lines.Skip(bodyStart)), new List<string>());
        // Without marks, the headline is a short first paragraph with others below it.
        while (
            head.Count == 0
            && paragraphs.Count > 1
            && paragraphs[0] is { IsTable: false } first
            && first.Text.Length <= MaxHeadlineLength
            && !first.Text.EndsWith('.')
            && !DatelineWithAgency().IsMatch(first.Text)
        )
        {
            paragraphs.RemoveAt(0);
            if (IsSlug(first.Text) || EditorsNote().IsMatch(first.Text) || EmbargoNotice.Find(first.Text, out _))
            {
                notes.Add(first.Text);
                continue;
            }
            // Kyodo marks the end of a headline with a plus.
            head.Add(first.Text.TrimEnd('+'));
        }
        notes.AddRange(paragraphs.Select(paragraph => paragraph.Text).Where(line => EditorsNote().IsMatch(line)));
        return
            ReadHead(head, slug, notes) with { Html = WriteHtml(paragraphs) } is var result && result.Headline is null
            ? result with
            {
                Headline = AgencyText.CreateHeadline(result.Html, null),
            }
            : result;
    }

    private static TelegramText ReadHead(List<string> head, string? slug, List<string> marks)
    {
        var (rest, bylines) = (new List<string>(), new List<string>());
        var hasByline = false;
        foreach (var line in head)
        {
            if (
                EmbargoNotice.Find(line, out _)
                || IsSlug(line)
                || EditorsNote().IsMatch(line)
                || Brackets().IsMatch(line)
                || EditionMark().IsMatch(line)
                || NewsAgency.Find(line) is not null
                || line.Equals(slug, StringComparison.OrdinalIgnoreCase)
            )
                marks.Add(line);
            else if (BylineParser.ParseLine(line, bare: false) is { Names: { Count: > 0 } names })
            {
                bylines.AddRange(names.Where(name => !NewsAgency.IsAgencyOrDesk(name) && !JobTitle().IsMatch(name)));
                hasByline = true;
            }
            else if (!JobTitle().IsMatch(line) && !(hasByline && JobTitleBelowName().IsMatch(line)))
                rest.Add(line);
        }
        // "Expenses" above "Expenses: Mayor resigns": the first is the name of the story.
        if (rest.Count > 1 && rest[1].StartsWith(rest[0] + ":", StringComparison.OrdinalIgnoreCase))
            rest = [rest[1][(rest[0].Length + 1)..].Trim(), .. rest.Skip(2)];
        return new TelegramText
        {
            Headline = rest.FirstOrDefault(),
            Standfirst = rest.Count > 1 ? rest[1] : null,
            Bylines = bylines,

            Marks = string.Join('\n', marks),
        };
    }

    // The lines above the text that end with a mark, joined where they were wrapped; and where the text begins.
    private static (List<string> Lines, int BodyStart) SplitHead(List<string> lines)
    {
        var last = -1;
        var seen = 0;
        for (var index = 0; index < lines.Count && seen < MaxHeadLines; index++)
        {
            var line = lines[index];
            if (string.IsNullOrWhiteSpace(line))
                continue;
            seen++;
            if (DatelineWithAgency().IsMatch(line.Trim()))
                break;
            if (HeadMark().IsMatch(line))
                last = index;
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
                || JobTitle().IsMatch(text)
                || BylineParser.ParseLine(text, bare: false).Names.Count > 0
            )
                Close();
            open.Append(open.Length > 0 ? " " : "").Append(text);
            var isWhole =
                line.EndsWith('=')
                || line.EndsWith('<')
                || Brackets().IsMatch(text)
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

    private sealed record Paragraph(string Text, bool IsTable);

    private static List<Paragraph> ReadParagraphs(IEnumerable<string> lines)
    {
        var paragraphs = new List<Paragraph>();
        var open = new List<string>();
        foreach (var raw in lines)
        {
            var line = raw.TrimEnd(' ', '<', '\t').Replace("\t", "    ");
            // Everything below it is for editors: contacts, links, plans.
            if (Notebook().IsMatch(line))
                break;
            var isNew = line.StartsWith("  ", StringComparison.Ordinal) && !Columns().IsMatch(line.Trim());
            var isBelowSlug = paragraphs.Count == 0 && open.Count == 1 && IsSlug(open[0].Trim());
            if (line.Trim().Length == 0 || isNew || isBelowSlug || line[0] == '^' || ListItem().IsMatch(line))
                Close();
            if (line.Trim(' ', '^').Length > 0)
                open.Add(line.TrimStart('^').TrimEnd());
        }
        Close();
        while (paragraphs.Count > 0 && Signature().IsMatch(paragraphs[^1].Text))
            paragraphs.RemoveAt(paragraphs.Count - 1);
        return paragraphs;

        void Close()
        {
            if (open.Count > 1 && open.Count(line => Columns().IsMatch(line.Trim())) * 2 > open.Count)
                paragraphs.Add(new Paragraph(string.Join('\n', open), IsTable: true));
            else if (
                WhiteSpace.Collapse(string.Join(' ', open)).Trim() is { Length: > 0 } text
                && !Separator().IsMatch(text)
            )
                paragraphs.Add(new Paragraph(Typeset(text), IsTable: false));
            open.Clear();
        }
    }

    private static string WriteHtml(List<Paragraph> paragraphs)
    {
        var html = new StringBuilder();
        foreach (var paragraph in paragraphs)
            if (!EditorsNote().IsMatch(paragraph.Text))
                html.Append(paragraph.IsTable ? "<pre>" : "<p>")
                    .Append(HtmlCleaner.Escape(paragraph.Text))
                    .Append(paragraph.IsTable ? "</pre>" : "</p>")
                    .Append('\n');
        return html.ToString().TrimEnd();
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
        @"^\W{0,3}(?:eds?|editors)[:,]|^(?:\p{L}{2,10}\s)?(?:photo|graphic)s?\s[a-z]{2,5}\d{2,4}\b",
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

    [GeneratedRegex(@"[\u0000-\u0008\u000B-\u001F\u007F]", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Controls();

    [GeneratedRegex(@"^\^|[=<]\s*$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex HeadMark();

    [GeneratedRegex(
        @"^\p{Lu}[^.!?]{1,80}?\([^)]{2,40}\)\s?(?:[-–—:_]|\p{Lu})",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex DatelineWithAgency();

    [GeneratedRegex(@"^[(\[].*[)\]]$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Brackets();

    [GeneratedRegex(
        @"^(?:by\s)?(?:(?:the\s)?associated\spress|ap|afp|dpa|reuters|\S+\s(?:staff|national|political|sports"
            + @"|business))?\s?(?:writers?|correspondents?|reporters?|editors?)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex JobTitle();

    // "Northlight Writer" below an author.
    [GeneratedRegex(
        @"^(?:[\p{L}.-]{1,30}\s){1,4}(?:writer|correspondent|reporter|editor|redakteur(?:in)?|korrespondent(?:in)?)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex JobTitleBelowName();

    // "REFILE", "1ST LEAD", "2. ZUSAMMENFASSUNG"
    [GeneratedRegex(
        @"^(?:\d{1,2}(?:ST|ND|RD|TH|\.)\s)?(?:REFILE|LEAD|NET|UPDATE|URGENT|CORRECTION|CORRECTED|REPEAT|"
            + @"ROUNDUP|WRAP(?:UP)?"
            + @"|EXTRA|EILMELDUNG|EIL|KORREKTUR|BERICHTIGUNG|WIEDERHOLUNG|ZUSAMMENFASSUNG|NEU)(?:\s\d{1,4})?$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EditionMark();

    [GeneratedRegex(@"^\s*[-*+•]\s+\S", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ListItem();

    [GeneratedRegex(@"\S\s{3,}\S+(?:\s{2,}\S|$)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Columns();

    [GeneratedRegex(
        @"^[\s_*=.#-]*$|^-?\s?(?:more|mehr|suite|ends?|ende|fin)\s?-?$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Separator();

    [GeneratedRegex(
        @"^\s*(?:#+\s*)?(?:(?:dpa|apa|kna)-)?(?:notizblock|redaktionelle\s?hinweise)\b"
            + @"|^\s*#+\s*(?:notebook|note\sto\seditors|editorial\scontacts)\b|^\s*\*\s\*\s\*|^==\s?\S{2,20}$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Notebook();

    // "dpa mv yyzz n1 ko", "abc/def/bur", "(APA) mv/ko", "AP-WF-05-03-26 1405GMT"
    [GeneratedRegex(
        @"^(?:\([A-Z]{2,5}\)\s)?(?:dpa|afp|apa|kna|epd|sda|ats)?(?:[\s/-]?[a-z]{2,4}\d?){1,8}$"
            + @"|^[a-z]{2,4}(?:[/-][a-z0-9]{1,5}){1,6}$|^[A-Z]{2,4}-[A-Z]{2}(?:-\d\d){3}\s\d{4}(?:[A-Z]{3,4})?$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Signature();
}
