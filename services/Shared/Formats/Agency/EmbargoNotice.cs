using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// An embargo in words, in a note or above the text: <c>EMBARGOED until 0001 GMT, 5 May 2026</c>, <c>Sperrfrist: 5.
/// Mai, 15.00 Uhr</c>.
/// </summary>
internal static partial class EmbargoNotice
{
    private const int MaxLength = 500;
    private const int MaxStart = 2_000;
    private const int MaxFirstLines = 3;

    /// <summary>Whether a line is such a notice. The end is null if it is not a time that can be read.</summary>
    /// <param name="line">The line.</param>
    /// <param name="end">End of the embargo.</param>
    /// <param name="written">Time at which the notice was written, for dates without a year.</param>
    public static bool Find(string? line, out DateTimeOffset? end, DateTimeOffset? written = null)
    {
        end = null;
        if (line is not null && NoticeWithoutEnd().IsMatch(line))
            return true;
        if (line is not { Length: <= MaxLength })
            return false;
        if (EmbargoWording.Read(line) is not var (time, isAmbiguous))
            return EmbargoWording.IsProbableNotice(line);
        end = EmbargoParser.Parse(time, written);
        return end is not null || !isAmbiguous;
    }

    /// <summary>
    /// Reads the embargo from notes to editors, where the metadata give none. The problem says why the item is held. A
    /// note that speaks of an embargo in unknown words holds it too.
    /// </summary>
    public static Problem? ReadNotes(
        IEnumerable<string?> notes,
        ref DateTimeOffset? embargo,
        DateTimeOffset? written = null
    )
    {
        string? unread = null;
        foreach (var note in notes.OfType<string>())
            if (embargo is null && Find(note, out var end, written))
            {
                if (end is null)
                    return CreateProblem(note);
                embargo = end;
            }
            else if (EmbargoWording.IsMentioned(note))
                unread ??= note;
        return embargo is null && unread is not null ? CreateProblem(unread) : null;
    }

    /// <summary>
    /// The draft with the embargo that any text of its document names, whatever element it stands in. The problem says
    /// why the draft is held.
    /// </summary>
    public static Result<ArticleDraft> Apply(ArticleDraft draft, IEnumerable<string?> texts)
    {
        if (draft.Embargo is not null || draft.Status == ArticleStatus.Withdrawn)
            return draft;
        foreach (var text in texts)
        foreach (var line in text is not null && HasWord(text) ? LineEnd().Split(text) : [])
            if (
                ClearWord().IsMatch(line)
                && Find(
                    line.Contains('<') ? HtmlCleaner.ExtractText(line) : line.Trim(),
                    out var end,
                    draft.FirstPublished
                )
            )
                return end is null
                    ? CreateProblem(HtmlCleaner.ExtractText(line) ?? line)
                    : draft with
                    {
                        Embargo = end,
                    };
        return draft;
    }

    /// <summary>
    /// The draft of a feed's item with the embargo that its headline or first lines name. Readers' sites write of other
    /// embargoes too, so only a notice that cannot mean one of them holds an item without a time.
    /// </summary>
    public static Result<ArticleDraft> ApplyToFeedItem(ArticleDraft draft)
    {
        if (draft.Embargo is not null || draft.Status == ArticleStatus.Withdrawn)
            return draft;
        var lines = LineEnd()
            .Split(WhiteSpace.TakeStart(draft.Body, MaxStart) ?? "", MaxFirstLines + 1)
            .Take(MaxFirstLines)
            .Prepend(draft.Standfirst)
            .Prepend(draft.Headline);
        foreach (var line in lines)
            if (
                line is not null
                && HasWord(line)
                && HtmlCleaner.ExtractText(line) is { } text
                && Find(text, out var end, draft.FirstPublished)
            )
            {
                if (end is not null)
                    return draft with { Embargo = end };
                if (OwnWord().IsMatch(text))
                    return CreateProblem(text);
            }
        return draft;
    }

    /// <summary>
    /// Whether a member or element gives the time from which an item may be published. Systems name it as they like:
    /// utc_embargo, embargoDate, publish_schedule, scheduledFor.
    /// </summary>
    public static bool IsReleaseName(string name) => ReleaseName().IsMatch(name);

    [GeneratedRegex(
        "embargo|^(?:utc_?)?publish_?(?:schedule|after|from|at)$|^scheduled_?(?:at|for|time|date)$|^not_?before$"
            + "|^release_?(?:at|time)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ReleaseName();

    [GeneratedRegex(
        @"\b(?:embargoed|sperre?frist|hold\sfor\srelease|not\sfor\s(?:release|publication|broadcast)"
            + @"|embargo\son\sthis|embargada|(?:strict|under|sous|unter|bajo|sotto)\sembargo|(?-i:EMBARGO))\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex OwnWord();

    /// <summary>Says that an item is held because of a notice.</summary>
    public static Problem CreateProblem(string notice) =>
        new(
            $"The text says “{PlainText.ToLine(notice, 100)}”, and no exact time can be read from that, so the item is "
                + "held and not published. Send it with the embargo's end as a time, or without the notice once it is "
                + "over."
        );

    /// <summary>Whether a document has a word that such notices have.</summary>
    public static bool HasWord(string text) => Word().IsMatch(text);

    // "Under embargo" and nothing more. "Embargo" alone is a topic.
    [GeneratedRegex(
        @"^\W{0,5}(?:(?:strictly|strict|under|sous|unter|still)\s(?:strict\s)?embargo(?:ed)?|embargoed)\W{0,5}$"
            + @"|^\W{0,5}(?:not\sfor\s(?:publication|immediate\srelease)|do\snot\spublish(?:\syet)?)\W{0,5}$"
            + @"|^\W{0,5}(?:strictly\s)?embargoed\s?[:–-](?!.*\d)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NoticeWithoutEnd();

    // Words that only such notices have. News of trade write "embargo" in small letters, and "nicht vor Mai".
    [GeneratedRegex(
        @"(?i:embargoed|embargiert|sperre?frist|sperrvermerk|hold\sfor\srelease"
            + @"|(?:media|press|news)\sembargo|do\snot\spublish|not\sto\sbe\spublished|advance\sfor"
            + @"|not\sfor\s(?:release|publication|broadcast)"
            + @"|(?:strict|under|sous|unter|bajo|sotto|sob)\sembargo|embargad[oa]\b|julkaisuvapaa)|EMBARGO|HFR"
            + @"|FOR\sRELEASE|^\W{0,5}(?:Embargo|For\srelease|Freigabe\sab|Frei\sab|Эмбарго|エンバーゴ|解禁)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ClearWord();

    [GeneratedRegex(@"</(?:p|div|li|td|h[1-6])>|<br|\n", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex LineEnd();

    [GeneratedRegex(
        "embarg[oa]|sperre?(?:frist|vermerk)|klausuliert|for release|HFR|not for |nicht (?:zur|vor)|ne pas publier"
            + "|do not (?:publish|release|use|broadcast)|not to be |advance for|gesperrt bis|no publication"
            + "|niet publiceren"
            + "|no publicar|frei(?:gabe)? ab|julkaisuvapaa|эмбарго|エンバーゴ|解禁",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Word();
}
