using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Ingestion.Policy;

/// <summary>Turns embargoes in words into a time, or into a doubt if their time is not certain.</summary>
internal static class EmbargoRule
{
    // A notice's line with the markup of a word processor.
    private const int MaxLineLength = 8_000;
    private const int MaxQuote = 200;

    private static readonly TimeSpan RestOfDay = new(23, 59, 0);

    public static ArticleDraft Apply(ArticleDraft draft, DateTimeOffset now)
    {
        var (given, written) = (draft.Embargo, draft.FirstPublished);
        var lines = TextBlocks
            .SplitLines(draft.Body is { } body && EmbargoNotice.HasWord(body) ? body : null)
            .Where(line => line.Length <= MaxLineLength && EmbargoNotice.HasWord(line))
            .Select(line => HtmlCleaner.ExtractText(line))
            .Concat([draft.Headline, draft.Standfirst, .. draft.OtherTexts])
            .OfType<string>()
            // A line that goes on with a sentence was wrapped there.
            .Where(line => line.Length > 0 && !char.IsLower(line[0]));
        foreach (var line in draft.EditorNotes.Concat(lines).Distinct().ToList())
        {
            ReadingBudget.ThrowIfExceeded();
            var isNote = draft.EditorNotes.Contains(line);
            if (EmbargoNotice.Read(line, written) is { } notice)
                draft = Apply(notice with { IsAboutText = notice.IsAboutText || isNote }, line, draft, given, now);
            else if (isNote && !(given > now))
                draft = draft.AddDoubt(
                    TimeMention.NamesComingTime(line, now)
                        ? $"A note to editors names a day or time that may be still to come: {Quote(line)}"
                    : given is null && EmbargoNotice.IsMentioned(line)
                        ? $"A note to editors speaks of an embargo: {Quote(line)}"
                    : null
                );
        }
        return draft;
    }

    private static ArticleDraft Apply(
        EmbargoNotice notice,
        string line,
        ArticleDraft draft,
        DateTimeOffset? given,
        DateTimeOffset now
    )
    {
        // The line stays, because the editor has to read it.
        if (
            given is null
            && notice is { IsAboutText: true, IsExact: false }
            && notice.End > now - EmbargoNotice.MaxMisreading
        )
        {
            // Without an hour, only the end of the day cannot be too early.
            var reading = notice.IsOnlyDay ? notice.End + RestOfDay : notice.End;
            var doubt = $"The embargo notice does not state date, time and zone, or has a wrong weekday: {Quote(line)}";
            return Suggest(draft, reading, doubt);
        }
        if (notice.IsWholeLine)
            draft = Remove(line, draft);
        // The embargo field wins. Only words that name a later end, for an item that would be public now, need a look.
        if (given is not null)
            return given <= now && notice.End > now
                ? Suggest(draft, notice.End, $"The embargo field has passed, but the text says {Quote(line)}")
                : draft;
        return notice switch
        {
            { End: null } => draft.AddDoubt($"No exact time can be read from the embargo notice {Quote(line)}"),
            { End: { } end } when end <= draft.Embargo || end <= now && !notice.IsAboutText => draft,
            { IsAboutText: false } => Suggest(draft, notice.End, $"This may be an embargo notice: {Quote(line)}"),
            { End: { } end } => draft with
            {
                Embargo = end,
                Doubts =
                [
                    .. draft.Doubts.Where(doubt =>
                        !doubt.EndsWith(ExplicitFields.OpenEmbargo, StringComparison.Ordinal)
                    ),
                ],
                Changes = [.. draft.Changes, $"Embargoed until {end:u}, because it says {Quote(line)}"],
            },
        };
    }

    private static ArticleDraft Suggest(ArticleDraft draft, DateTimeOffset? reading, string doubt) =>
        draft.AddDoubt(doubt) with
        {
            SuggestedTime = new[] { draft.SuggestedTime, reading }.Max(),
        };

    private static ArticleDraft Remove(string notice, ArticleDraft draft)
    {
        if (draft.Standfirst == notice)
            return draft.AddRemoval("the embargo notice", notice) with { Standfirst = null };
        if (
            draft.Body is null
            || HtmlCleaner.Parse(draft.Body) is not { Ok: true, Value.Body: { } body }
            || HtmlCleaner.ExtractText(body) == notice
            || TextBlocks.Find(body).FirstOrDefault(block => block.Text == notice).Block is not { } block
        )
            return draft;
        block.Remove();
        return draft.AddRemoval("the embargo notice", notice) with { Body = body.InnerHtml };
    }

    private static string Quote(string line) => $"“{PlainText.Truncate(line, MaxQuote)}”.";
}
