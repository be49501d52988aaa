using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Gives the fields of an agency format the meaning that they have for readers: codes get names, and no words stand
/// twice. It removes only codes, exact repetitions and what the markup calls a note, and lists each.
/// </summary>
internal static partial class DraftCleaner
{
    private const int MaxHeadLength = 8_000;
    private const int MaxTopicCandidates = 200;

    public static ArticleDraft Clean(ArticleDraft draft)
    {
        if (draft.Status == ArticleStatus.Withdrawn)
            return draft;
        draft = RemoveRepetitions(
            draft with
            {
                Headline = Unescape(draft.Headline),
                Standfirst = Unescape(draft.Standfirst),
                Body = UnescapeMarkup(draft.Body),
                SourceName = NewsAgency.Find(draft.SourceName)?.Name ?? draft.SourceName,
            }
        );
        var text = HtmlCleaner.ExtractText(WhiteSpace.TakeStart(draft.Body, MaxHeadLength)) ?? "";
        if (draft.Standfirst is { } standfirst && IsRepeated(standfirst, draft, text))
            draft = draft.AddRemoval("the standfirst, which repeats other text:", standfirst) with
            {
                Standfirst = null,
            };
        foreach (var name in draft.Bylines.Where(name => !IsAuthor(name, draft)).ToList())
            draft = draft.AddRemoval("the byline, which names no person:", name) with
            {
                Bylines = [.. draft.Bylines.Except([name])],
            };
        return CleanTopics(draft, text) with
        {
            Headline = draft.Headline ?? AgencyText.CreateHeadline(draft.Body, draft.Standfirst),
            Dateline = CleanDateline(draft.Dateline, text),
        };
    }

    private static bool IsRepeated(string standfirst, ArticleDraft draft, string text) =>
        standfirst == draft.Headline
        || standfirst == draft.Pictures.FirstOrDefault()?.Caption
        || text.StartsWith(standfirst.TrimEnd('.', '…', ' '), StringComparison.Ordinal);

    // IPTC codes get their name in the article's language. Other codes and ids mean nothing to readers.
    private static ArticleDraft CleanTopics(ArticleDraft draft, string text)
    {
        var (names, codes) = (new List<string>(), new List<string>());
        var language = new Lazy<string?>(() => draft.Language ?? LanguageDetector.Detect($"{draft.Headline}\n{text}"));
        foreach (var given in draft.Topics.Take(MaxTopicCandidates))
        {
            // "Transport\Ferries" is a path.
            if (
                PlainText.ToLine(HtmlCleaner.ExtractText(given)?.TrimStart('#', ' ').Split('\\')[^1], 200)
                is not { } topic
            )
                continue;
            if (MediaTopics.FindName(topic, language.Value) is { } name)
                names.Add(name);
            else
                (Code().IsMatch(topic) ? codes : names).Add(topic);
        }
        draft = draft with { Topics = [.. names.DistinctBy(name => name.ToUpperInvariant())] };
        return codes.Count == 0 ? draft : draft.AddRemoval("the topic codes", string.Join(", ", codes));
    }

    // An account or an agency is no author; the agency is the article's source.
    private static bool IsAuthor(string name, ArticleDraft draft) =>
        (
            name.Contains(' ')
            || !name.Any(sign => sign is '@' or '_' or ':' || char.IsDigit(sign)) && !name.All(char.IsAsciiLetterLower)
        )
        && !(NewsAgency.IsAgencyOrDesk(name) && (draft.Agency is not null || NewsAgency.Find(name)?.Name == name))
        && !string.Equals(name, draft.SourceName, StringComparison.OrdinalIgnoreCase);

    // "GENEVA, 3 May" where the text begins "GENEVA, 3 May (AFP) - ": readers would see it twice.
    private static string? CleanDateline(string? dateline, string text)
    {
        var line = PlainText.ToLine(dateline)?.TrimEnd(' ', '-', '–', '—', ':', '_', '(', ',');
        var place = Word.Split(line ?? "")
            .FirstOrDefault(word => !word.IsNumber && word.Text.Length > 1 && !DateNames.IsMonth(word.Text));
        if (place.Text is null)
            return null;
        // Agencies spell places in more than one way, so the beginning of the name is enough.
        return
            TextDateline().Match(text) is { Success: true } own
            && own.Value.Contains(place.Text[..Math.Min(place.Text.Length, 4)], StringComparison.OrdinalIgnoreCase)
            ? null
            : line;
    }

    // The headline and the pictures are shown above the text. Some agencies repeat them in it.
    private static ArticleDraft RemoveRepetitions(ArticleDraft draft)
    {
        if (
            draft.Body is not { } html
            || !MayRepeat(html, draft)
            || HtmlCleaner.Parse(html) is not { Ok: true, Value.Body: { } body }
        )
            return draft;
        var before = draft;
        foreach (var note in body.QuerySelectorAll(".notepad, .ednote, .editorsnote").ToList())
        {
            draft = draft.AddEditorNotes(HtmlCleaner.ExtractText(note, separatesBlocks: true));
            note.Remove();
        }
        foreach (var figure in body.QuerySelectorAll("figure").ToList())
            if (
                HtmlCleaner.ExtractText(figure) is { } caption
                && figure.QuerySelectorAll("img").Length <= 1
                && draft.Pictures.Any(picture => IsCaption(picture, caption))
            )
            {
                draft = draft.AddRemoval("from the text a picture that is shown above it:", caption);
                figure.Remove();
            }
        if (
            body.QuerySelector("p, h1, h2, h3") is { } first
            && HtmlCleaner.ExtractText(first) == draft.Headline
            && HtmlCleaner.ExtractText(body) != draft.Headline
            && first.QuerySelector("img") is null
        )
        {
            draft = draft.AddRemoval("from the text the repeated headline", draft.Headline);
            first.Remove();
        }
        return ReferenceEquals(draft, before) ? draft : draft with { Body = body.InnerHtml };
    }

    private static bool IsCaption(Picture picture, string text) =>
        picture.Caption is { } shown
        && (shown.Contains(text, StringComparison.Ordinal) || PictureCreditParser.SplitCaption(text).Caption == shown);

    // Most texts need no tree.
    private static bool MayRepeat(string html, ArticleDraft draft) =>
        html.Contains("note", StringComparison.Ordinal) && html.Contains("class", StringComparison.Ordinal)
        || html.Contains("<figure", StringComparison.OrdinalIgnoreCase)
        || draft.Headline is { } headline
            && HtmlCleaner
                .ExtractText(WhiteSpace.TakeStart(html, MaxHeadLength))
                ?.StartsWith(headline, StringComparison.Ordinal) == true;

    // Some systems escape a line twice.
    private static string? Unescape(string? line) =>
        PlainText.ToLine(
            line?.Contains('&') == true
                ? EscapedEntity().Replace(line, entity => WebUtility.HtmlDecode(entity.Value))
                : line
        );

    // Markup that was escaped once more than the format asks for. A text that speaks of tags does not begin with one.
    private static string? UnescapeMarkup(string? html)
    {
        if (html is null)
            return null;
        for (var round = 0; round < 2 && EscapedStart().IsMatch(html); round++)
            html = WebUtility.HtmlDecode(html);
        return IndentedSign().Replace(html, "");
    }

    [GeneratedRegex(
        @"\A\s{0,200}(?:<p>\s{0,200})?&(?:amp;)?lt;(?:p|div|h[1-6]|html|body)\b(?=.*&(?:amp;)?lt;/)",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EscapedStart();

    [GeneratedRegex(@"&#?\w{2,8};", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex EscapedEntity();

    // XML that is indented for the eye has a line break before the sign that follows an element.
    [GeneratedRegex(@"(?<=>)[ \t\r]{0,9}\n\s{0,200}(?=[.,](?:[\s<]|$))", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex IndentedSign();

    // "TT:02000000:LAG", "15054000", "SERVICE_SPORT_DE", "BC-US--Bridge", a URL
    [GeneratedRegex(
        @"^(?:\S*[A-Za-z]\S*:\S+|\d{6,}|\S+(?:_|--)\S+|\W*)$",
        RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Code();

    // "GROSSETO, Italy (AP) --", "Kiel (dpa) -", "MOSCOW, May 3. /TASS/."
    [GeneratedRegex(
        @"^\(?\p{Lu}(?:[^;!?()]{0,60}(?:\([^()]{2,30}\)|/\p{Lu}{2,20}/)|[^.;!?()]{0,40}?(?:\s[-–—_]{1,2}|:)\s)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex TextDateline();
}
