using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Gives the members of an agency's item the meaning that they have for readers: codes get names or go, a byline in the
/// text becomes the byline, a dateline stands once, and notes for editors are left out.
/// </summary>
internal static partial class DraftCleaner
{
    // Bylines, notes and datelines stand in the first paragraphs, and no such paragraph is longer.
    private const int MaxHeadParagraphs = 5;
    private const int MaxHeadLength = 8_000;
    private const int MaxDeskLength = 30;
    private const int MaxTopicCandidates = 200;
    private const int MaxRepeated = 60;

    // "569697231" is the number of a picture, and "1-0" the end of a match.
    private const int MinNumber = 6;

    /// <summary>The cleaned draft, or the reason why it is held.</summary>
    public static Result<ArticleDraft> Clean(ArticleDraft draft)
    {
        if (draft.Status == ArticleStatus.Withdrawn)
            return draft;
        if (EditorialMessage.Find(draft) is { } message)
            return message;
        var released = EmbargoNotice.Apply(draft, [draft.Headline, draft.Standfirst, draft.Body]);
        if (!released.Ok)
            return released;
        draft = released.Value;
        var body = JoinWrappedLines(RemoveNotes(UnescapeMarkup(draft.Body)));
        var head = ReadHead(body, draft);
        if (draft.Embargo is null && head.Held is { } held)
            return held;
        body = RemoveShownPictures(
            TimeCode().Replace(RuleLine().Replace(MessageId().Replace(head.Body ?? "", ""), ""), ""),
            draft.Pictures
        );
        body = body is null
            ? null
            : ClosingLines.Remove(
                SpaceBeforeSign().Replace(ClosingCodes().Replace(ContactLine().Replace(body, ""), ""), ""),
                draft.SourceName
            );
        var text = HtmlCleaner.ExtractText(WhiteSpace.TakeStart(body, MaxHeadLength));
        var language = draft.Language ?? LanguageDetector.Detect($"{draft.Headline}\n{text}");
        var headline = CleanLine(draft.Headline);
        var standfirst = IsLabel(draft.Standfirst, headline) ? null : CleanLine(draft.Standfirst);
        // Readers would see the same words twice.
        if (
            standfirst == headline
            || draft.Pictures is [{ Caption: { } caption }, ..] && standfirst == caption
            || standfirst is not null
                && PlainText.ToLine(text)?.StartsWith(TakeStart(standfirst), StringComparison.Ordinal) == true
        )
            standfirst = null;
        // A table has no first sentence. "BC-BBN--Top Ten" says at least what it is about.
        if (headline is null && BeginsWithTable(body))
            headline = draft.Headline?.Split("--")[^1];
        return draft with
        {
            Body = body,
            SourceName = NewsAgency.Find(draft.SourceName)?.Name ?? draft.SourceName,
            Headline = headline ?? AgencyText.CreateHeadline(body, standfirst) ?? draft.Headline,
            Standfirst = standfirst,
            Embargo = draft.Embargo ?? head.Embargo,
            Bylines =
            [
                .. (head.Bylines.Count > 0 ? head.Bylines : draft.Bylines.Where(name => IsAuthor(name, draft))).Select(
                    CapitalName.ToMixedCase
                ),
            ],
            Dateline = CleanDateline(draft.Dateline, text) ?? head.Dateline,
            Topics = CleanTopics(draft.Topics, language),
        };
    }

    /// <summary>
    /// Names of topics from names and codes: IPTC codes get their name in the language, other codes and ids are left
    /// out.
    /// </summary>
    public static IReadOnlyList<string> CleanTopics(IEnumerable<string> topics, string? language) =>
        [
            .. topics
                .Take(MaxTopicCandidates)
                .Select(topic => PlainText.ToLine(HtmlCleaner.ExtractText(topic)?.TrimStart('#', ' '), 200))
                .OfType<string>()
                .Select(topic => MediaTopics.FindName(topic, language) ?? (IsTopicName(topic) ? topic : null))
                .OfType<string>()
                .DistinctBy(topic => topic.ToUpperInvariant()),
        ];

    /// <summary>
    /// Whether a text is a slug line, the name under which editors file a story: <c>US-BANKS/RATES</c>, <c>BC-AL--Fire,
    /// 1st Ld</c>.
    /// </summary>
    public static bool IsSlug(string? text) =>
        text is { Length: > 0 and < 200 } && Slug().IsMatch(text) && !ScriptWithoutSpaces().IsMatch(text);

    /// <summary>Whether a line is a note for editors, such as <c>Eds: Updates with quotes</c>.</summary>
    public static bool IsEditorsNote(string line) => line.Length < 600 && EditorsNote().IsMatch(line);

    // A headline or standfirst without the story's name and marks before it: "BBO-SOX-NEWS:World Series",
    // "UPDATE 1-World Series". Some systems escape it twice.
    private static string? CleanLine(string? text) =>
        text is null || IsSlug(text) || !text.Any(char.IsLetter) && text.Length >= MinNumber
            ? null
            : PlainText.ToLine(SlugPrefix().Replace(text.Contains('&') ? WebUtility.HtmlDecode(text) : text, ""));

    // "INDIA ACCIDENTS": keywords in capitals below a headline.
    private static bool IsLabel(string? text, string? headline) =>
        text is { Length: < 60 } and not [.., '.' or '!' or '?' or '"' or '”']
        && text.Any(char.IsUpper)
        && !text.Any(char.IsLower)
        && headline?.Any(char.IsLower) == true;

    // The article's pictures are shown above the text. Some agencies repeat them in it.
    private static string? RemoveShownPictures(string body, IReadOnlyList<Picture> pictures)
    {
        var captions = pictures.Select(picture => picture.Caption).OfType<string>().ToList();
        return body.Length == 0 ? null
            : captions.Count == 0 ? body
            : Figure()
                .Replace(body, figure =>
                    HtmlCleaner.ExtractText(figure.Groups["caption"].Value) is { Length: > 0 } caption
                    && captions.Exists(shown =>
                        shown.Contains(caption, StringComparison.Ordinal)
                        || caption.Contains(shown, StringComparison.Ordinal)
                    )
                        ? ""
                        : figure.Value
                );
    }

    private static bool IsTopicName(string topic) => !CodeLike().IsMatch(topic);

    // A user id or an agency is no author; the agency is the article's source.
    private static bool IsAuthor(string name, ArticleDraft draft) =>
        !UserId().IsMatch(name)
        && !NewsAgency.IsAgencyOrDesk(name)
        && !string.Equals(name, draft.SourceName, StringComparison.OrdinalIgnoreCase)
        && !string.Equals(name, draft.Rights, StringComparison.OrdinalIgnoreCase);

    // "GENEVA, 3 May" where the text begins "GENEVA, 3 May (AFP) - ": readers would see it twice.
    private static string? CleanDateline(string? dateline, string? text)
    {
        var line = PlainText.ToLine(dateline)?.TrimEnd(' ', '-', '–', '—', ':', '_', '(', ',');
        if (line is null || Timestamp().IsMatch(line) || IsOnlyDate(line))
            return null;
        var place = DatelinePlace().Match(line).Value;
        // Agencies spell places in more than one way, so any dateline in the text counts.
        if (text is not null && AgencyDateline().IsMatch(text))
            return null;
        return
            text is not null
            && place.Length > 1
            && text.TrimStart('(') is var start
            && start.StartsWith(place, StringComparison.OrdinalIgnoreCase)
            && DatelineEnd().IsMatch(start[place.Length..Math.Min(start.Length, place.Length + 90)])
            ? null
            : line;
    }

    private static bool BeginsWithTable(string? html) =>
        html?.IndexOf("<table", StringComparison.OrdinalIgnoreCase) is >= 0 and var table
        && !html[..table].Contains("<p", StringComparison.OrdinalIgnoreCase);

    // Parts of a text in HTML that are for editors, by their class: contacts, notes, instructions.
    private static string? RemoveNotes(string? html)
    {
        if (
            html is null
            || !NotePart().IsMatch(html)
            || HtmlCleaner.Parse(html) is not { Ok: true, Value.Body: { } body }
        )
            return html;
        foreach (var note in body.QuerySelectorAll(".notepad, .ednote, .editorsnote, .editors-note").ToList())
            note.Remove();
        return body.InnerHtml;
    }

    [GeneratedRegex(
        @"\bclass\s?=\s?[""']?[^""'<>]{0,200}\b(?:notepad|ednote|editors-?note)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NotePart();

    // Teleprinters broke lines after some sixty signs. Such breaks are no lines of a poem or a list.
    private static string? JoinWrappedLines(string? html) =>
        html is null || !html.Contains("<br", StringComparison.OrdinalIgnoreCase)
            ? html
            : LinesOfParagraph()
                .Replace(html, paragraph =>
                {
                    var lines = LineBreak().Split(paragraph.Value);
                    return lines.Length > 1 && lines[..^1].All(line => line.Trim().Length is > 45 and < 80)
                        ? string.Join(' ', lines.Select(line => line.Trim()))
                        : paragraph.Value;
                });

    private static bool IsOnlyDate(string line) =>
        line.Split([' ', ',', '.', '/', '-'])
            .Where(word => word.Any(char.IsLetter))
            .All(word => DateNames.ParseMonth(word) is not null);

    // Markup that was escaped once more than the format asks for, so that readers would see its tags.
    private static string? UnescapeMarkup(string? html)
    {
        if (html is null)
            return null;
        html = EscapedEntity().Replace(html, "&");
        html = EscapedEmbed().Replace(html, embed => WebUtility.HtmlDecode(embed.Value));
        for (var round = 0; round < 2 && EscapedTags().Count(html) > 0; round++)
        {
            if (RealTags().Count(html) > EscapedTags().Count(html))
                break;
            html = WebUtility.HtmlDecode(html);
        }
        return html;
    }

    // Some agencies repeat the beginning of the text as its summary, cut off somewhere.
    private static string TakeStart(string standfirst) => standfirst[..Math.Min(standfirst.Length, MaxRepeated)];

    private readonly record struct Head(
        string? Body,
        IReadOnlyList<string> Bylines,
        string? Dateline,
        DateTimeOffset? Embargo,
        Problem? Held
    );

    // Takes bylines, notes and a repeated headline from the first paragraphs.
    private static Head ReadHead(string? body, ArticleDraft draft)
    {
        var names = new List<string>();
        string? dateline = null;
        DateTimeOffset? embargo = null;
        var position = 0;
        for (var count = 0; body is not null && count < MaxHeadParagraphs; count++)
        {
            if (
                FirstParagraph().Match(body, position, Math.Min(body.Length - position, MaxHeadLength))
                is not { Success: true } paragraph
            )
                break;
            var content = paragraph.Groups["text"].Value;
            if (content.Contains("<img", StringComparison.OrdinalIgnoreCase))
                break;
            var text = HtmlCleaner.ExtractText(content);
            if (text is not null)
            {
                if (EmbargoNotice.Find(text, out var end))
                {
                    if (end is null)
                        return new Head(body, names, dateline, null, EmbargoNotice.CreateProblem(text));
                    embargo = end;
                }
                else if (ReadByline(text) is { Count: > 0 } authors)
                    names.AddRange(authors);
                else if (
                    DatelineLine().Match(text) is { Success: true, Groups: var line }
                    && NewsAgency.Find(line["agency"].Value) is not null
                )
                    dateline = line["place"].Value;
                else if (
                    !IsEditorsNote(text)
                    && !IsSlug(text)
                    && text != draft.Headline
                    && !IsSourceLine(text, draft)
                    && !StampLine().IsMatch(text)
                    // "NEW YORK" may be the dateline; a label has more words.
                    && !(text.Count(' '.Equals) > 1 && IsLabel(text, draft.Headline))
                    && !IsAboveHeadline(text, body, paragraph, draft.Headline)
                )
                    break;
            }
            var start = paragraph.Groups["paragraph"].Index;
            body = body.Remove(start, paragraph.Groups["paragraph"].Length);
            position = start;
        }
        return new Head(body, names, dateline, embargo, null);
    }

    // A provider's name, with the headline once more below it.
    private static bool IsAboveHeadline(string text, string body, Match paragraph, string? headline)
    {
        var end = paragraph.Index + paragraph.Length;
        return text.Length <= MaxDeskLength
            && headline is not null
            && FirstParagraph().Match(body, end, Math.Min(body.Length - end, MaxHeadLength)) is { Success: true } next
            && HtmlCleaner.ExtractText(next.Groups["text"].Value) == headline;
    }

    // "Försvar TT": the desk and the agency in a line above the text.
    private static bool IsSourceLine(string text, ArticleDraft draft) =>
        new[] { draft.SourceName, draft.Rights }.Any(source =>
            source?.Length > 1
            && text.Length <= source.Length + MaxDeskLength
            && text.EndsWith(source, StringComparison.Ordinal)
        );

    // "By Joseph Ax" in a paragraph of its own.
    private static IReadOnlyList<string> ReadByline(string text) =>
        text.Length <= 120
        && !text.EndsWith('.')
        && BylineParser.ParseLine(text, bare: false) is { Names: { Count: > 0 } names }
            ? [.. names.Where(name => !NewsAgency.IsAgencyOrDesk(name))]
            : [];

    [GeneratedRegex(
        @"\G\s*(?:<(?:html|main|section|div|article|body|block|header)\b[^>]*>\s*|<head>.*?</head>\s*)*(?<paragraph>"
            + @"<(?<tag>p|h[1-3]|div)\b[^>]*>(?<text>(?:(?!<(?:p|div|h[1-6]|ul|ol|table|figure|section|article"
            + @"|blockquote)\b).)*?)</\k<tag>>)",
        RegexOptions.Singleline | RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FirstParagraph();

    [GeneratedRegex(
        @"&lt;/?(?:p|br|div|b|i|strong|em|a|ul|ol|li|h[1-6]|span|table|tr|td)\b(?:(?!&gt;).){0,300}&gt;",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EscapedTags();

    [GeneratedRegex(@"<[a-z]", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex RealTags();

    [GeneratedRegex(
        @"(?<=<p>)[^<]{1,200}(?:<br\s?/?>[^<]{1,200}){1,500}(?=</p>)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex LinesOfParagraph();

    [GeneratedRegex(@"<br\s?/?>", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex LineBreak();

    // "&amp;quot;" would be shown as "&quot;".
    [GeneratedRegex(
        @"&amp;(?=(?:#\d{2,6}|#x[0-9a-f]{2,5}|amp|quot|apos|nbsp|[lr][sd]quo|[mn]dash|hellip);)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EscapedEntity();

    // Code for a frame or a script in a paragraph of its own.
    [GeneratedRegex(
        @"(?<=<p>)\s{0,20}&lt;(?:div|iframe|script|blockquote)\b[^<]{0,5000}(?=</p>)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EscapedEmbed();

    [GeneratedRegex(
        @"^(?:(?:BC|AM|PM)-\S.*|/?[^\s/]+(?:/[^\s/]*)+(?:\s\((?:UPDATE|CORRECTED|WRAPUP|REFILE|PIX|TV)[^)]*\))?"
            + @"|\S*[-_]\S*[-_]\S*|.*,\s?\d(?:st|nd|rd|th)\s(?:ld|lead|take|add)\b.*)$",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Slug();

    // Thai, Lao, Tibetan, Burmese, Khmer, Japanese and Chinese: a whole sentence looks like one word.
    [GeneratedRegex(@"[\u0e00-\u109f\u1780-\u17ff\u3040-\u9fff]", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ScriptWithoutSpaces();

    // "[nL1N2AB0CD]", "[ID:nWEN1234]": the id of another message, for terminals.
    [GeneratedRegex(@"\s?\[(?:ID:\s?)?n(?=[A-Z]{1,5}\d)\w{6,10}\]", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex MessageId();

    [GeneratedRegex(
        @"^(?:(?=[^:]{0,60}[-/])[A-Z0-9][A-Z0-9/-]{5,60}(?:\s\([A-Z0-9, ]{2,60}\))?:(?=\S))?"
            + @"(?:(?:UPDATE|WRAPUP|REFILE|RPT|CORRECTED|CORRECTION)(?:\s\d{1,2})?(?:-|:\s?)(?=\S)){0,3}",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex SlugPrefix();

    [GeneratedRegex(
        @"<figure\b(?:(?!</?figure).){0,5000}<figcaption\b[^>]{0,300}>"
            + @"(?<caption>(?:(?!<figcaption).){0,3000}?)</figcaption>\s*</figure>",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Figure();

    // "51 77 03 CRO01 1113 GEST03" behind the last paragraph.
    [GeneratedRegex(
        @"(?<=</p>)\s*(?:<p\b[^<>]{0,200}>\s*)?(?=[^<]{0,400}\b[A-Z]{2,8}\d)"
            + @"(?:[A-Z0-9]{2,10}[\s/.-]{1,3}){3,40}[A-Z0-9]{0,10}\s*"
            + @"(?:</p>\s*)?(?=(?:</[a-z]{1,10}>\s*){0,10}$)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ClosingCodes();

    // "((mara.velde@agency.example; +44 20 5550 0000))"
    [GeneratedRegex(
        @"<p\b[^<>]{0,200}>\s*\(\((?:(?!</p).){1,600}\)\s*\)\s*</p>",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ContactLine();

    // "00:00:00:00 - 00:00:32:04 The mayor speaks": where a scene stands in a film.
    [GeneratedRegex(
        @"\b\d\d:\d\d:\d\d[:;]\d\d\s?[-–]\s?\d\d:\d\d:\d\d[:;]\d\d\s?",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex TimeCode();

    // XML that is indented for the eye has line breaks before the sign that follows an element.
    [GeneratedRegex(@"(?<!\s)\s{1,200}(?=[.,](?:[\s<]|$))", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex SpaceBeforeSign();

    // "PRIEGO DE CÓRDOBA, 2 (EUROPA PRESS)" in a paragraph of its own.
    [GeneratedRegex(
        @"^(?<place>\p{Lu}[^.!?]{1,60}?)(?:,\s[^()]{1,15})?\s?\((?<agency>[^()]{2,20})\)\W{0,3}$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex DatelineLine();

    // "3.5.2026 10:00:01 EEST | Northlight Oyj | Announcement"
    [GeneratedRegex(
        @"^\d{1,4}[./-]\d{1,2}[./-]\d{2,4},?\s\d{1,2}[:.]\d{2}(?:[:.]\d{2})?(?:\s[A-Z]{2,5})?\s\|\s.{1,150}$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex StampLine();

    // A line of dashes between parts.
    [GeneratedRegex(@"<p\b[^>]*>\s*[-_=*]{3,200}\s*</p>", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex RuleLine();

    // "GROSSETO, Italy (AP) --", "MOSCOW, May 3. /TASS/."
    [GeneratedRegex(
        @"^\(?\p{Lu}{3}(?:[^.;!?()]{0,60}\([^()]{2,30}\)\s{0,2}[-–—:_]|[^;!?()/]{0,60}/\p{Lu}{2,20}/)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AgencyDateline();

    [GeneratedRegex(
        @"^\W{0,3}(?:(?:eds?|editors?)(?:['’]s?)?\s?(?:notes?)?\s?:|(?:\p{L}{2,10}\s)?(?:photos?|"
            + @"graphics?)\s[a-z]{2,5}\d{2,4}\b"
            + @"|(?:n\si\se\su\sw|nieuw|new|neue|nouvelle)\s\p{L}{3,12},?\s(?:vervangt|replaces|ersetzt|"
            + @"remplace)\b|attention,?\s(?:editors|news\seditors|all)"
            + @"|note\sto\seditors|(?:achtung|hinweis)\s(?:an\sdie\s)?redaktion|redaktioneller\shinweis|\(?(?:eds"
            + @"|achtung)[:,]|\((?:zusammenfassung|neu:|aktualisier|meldung|wiederholung|berichtigung|korrektur"
            + @"|repeats|adds|updates|recasts|corrects|changes)\b|attention\s-\s|\(attention)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EditorsNote();

    // "TT:02000000:LAG", "15054000", "N2:US", "pl", "RITV1", "urn:…"
    [GeneratedRegex(
        @"^(?:[^\s:]*:[^\s]*|\W*|[a-z]{1,3}|\S*\d{3,}\S*|[A-Z]{2,6}\d{2,}|[^\s_]+(?:_[^\s_]+)+|"
            + @"[A-Z]+(?:-[A-Z]+){2,}|[A-Z-]+--.*|[A-Z]+/[A-Z]+\d+|\S+/|https?://.*)$",
        RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CodeLike();

    // "jsmith", "a.kern", "user42", "desk@agency.example"
    [GeneratedRegex(
        @"^(?:[a-z][a-z0-9._-]*|\S*[@\d_:/]\S*|[A-Z]{2,5}(?:-[A-Z]{2,5}){0,2}|admin(?:istrator)?)$",
        RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex UserId();

    [GeneratedRegex(@"^\d{4}-?\d{2}-?\d{2}|\d{1,2}:\d{2}:\d{2}|^\d{6,}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Timestamp();

    [GeneratedRegex(@"^[^,(–—/\d]{2,60}?(?=\s?(?:[,(–—/\d]|\s-|$))", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex DatelinePlace();

    // Behind the place: a date, an agency in brackets, then a dash, colon or the agency alone.
    [GeneratedRegex(
        @"^(?:[^.;!?\p{L}]|\p{L}[\p{L}.]{0,14}[\s,/]){0,8}?(?:\([^)]{2,40}\)|\s?[-–—:_]{1,2}\s)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex DatelineEnd();
}
