using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Reads the date of an article from the visible markup, for pages without such metadata.
/// <see cref="PublicationDateFinder"/> chooses between these dates and others.
/// </summary>
internal sealed partial class ShownDates(BylineCandidates candidates)
{
    /// <summary>
    /// The date near the headline: on a line with little other text, or in an element with such a class name.
    /// </summary>
    public DateTimeOffset? DateByHeadline =>
        candidates.LinesAfter.Select(ParseDateLine).FirstOrDefault(day => day is not null)
        ?? FindMarkedDate(PublishedName().IsMatch)
        ?? FindTimeElementDate(BylineCandidates.Location.Article)
        ?? candidates.LinesBefore.Take(2).Select(ParseDateLine).FirstOrDefault(day => day is not null);

    /// <summary>
    /// A date above the headline, or in an element with "date" in its class name. It may be the current date.
    /// </summary>
    public DateTimeOffset? DateAboveHeadline =>
        candidates.LinesBefore.Select(ParseDateLine).FirstOrDefault(day => day is not null)
        ?? FindMarkedDate(_ => true);

    /// <summary>Another date near the headline.</summary>
    public DateTimeOffset? DateNearHeadline =>
        candidates.LinesAfter.Where(line => line.Length <= 120).Select(FindDay).FirstOrDefault(day => day is not null)
        ?? candidates
            .LinesAfter.Where(line => line.Length > 40)
            .Select(line => FindDay(line[..40]))
            .FirstOrDefault(day => day is not null);

    /// <summary>A date anywhere on the page after a word such as "published".</summary>
    public DateTimeOffset? LabelledDate => FindLabelledDate(candidates.Runs) ?? FindLabelledDate(candidates.RunsBeside);

    /// <summary>The date of the first <c>time</c> element.</summary>
    public DateTimeOffset? FirstTimeElementDate =>
        FindTimeElementDate(BylineCandidates.Location.Page) ?? FindTimeElementDate(BylineCandidates.Location.Beside);

    private static DateTimeOffset? FindLabelledDate(List<PageNode> runs)
    {
        foreach (
            var (index, run) in runs.Index()
                .Where(entry => entry.Item.Line.Length < 200 && DateLabel().IsMatch(entry.Item.Line))
        )
            // "Published" and the date may be on separate lines.
            if (
                (
                    FindDay(run.Line)
                    ?? (
                        run.Line.Length < 30 && index + 1 < runs.Count && runs[index + 1].Line.Length < 40
                            ? FindDay(runs[index + 1].Line)
                            : null
                    )
                ) is
                { } day
            )
                return day;
        return null;
    }

    private DateTimeOffset? FindTimeElementDate(BylineCandidates.Location place) =>
        candidates
            .TimeElements.Where(stamp => stamp.Place == place)
            .Select(stamp => (DateTimeOffset?)stamp.Day)
            .FirstOrDefault();

    private DateTimeOffset? FindMarkedDate(Func<string, bool> isNamed) =>
        candidates
            .MarkedElements.Where(mark => isNamed(mark.Names))
            .Select(mark => DateParser.Parse(mark.Value) ?? FindDay(mark.Text))
            .FirstOrDefault(day => day is not null);

    // A line with a date and a few words, such as "Posted by Mara Velde on 3 May 2026".
    private static DateTimeOffset? ParseDateLine(string line) =>
        line.Length <= 70
        && SavedTextLines.CountWords(line) <= 12
        && !BoilerplateClassifier.IsSentenceEnd(line.TrimEnd('.', ')'))
        && !OtherEvent().IsMatch(line)
            ? FindDay(line)
            : null;

    private static DateTimeOffset? FindDay(string text) =>
        DateParser.FindDate(text) is { Year: > 1990 and < 2100 } day ? day
        : text.Length <= 60
        && ShortYear().Match(text) is { Success: true } match
        && DateParser.Parse(match.Value) is { Year: > 1990 } other
            ? other
        : null;

    [GeneratedRegex(
        @"\b(?:stand|erstellt|veröffentlich(?:t|ung|ungsdatum)|erschienen|published|posted|aktualisiert"
            + @"|updated|publié|mise?\sen\sligne|publicado|publicación|pubblicato|pubblicazione|gepubliceerd"
            + @"|geplaatst|publicerad|opublikowano|publikováno|julkaistu|yayın|data|datum|date|fecha"
            + @"|опубликовано)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex DateLabel();

    [GeneratedRegex(
        @"publish|pubdate|posted|(?:entry|post|article|news|story|created?)[_-]?(?:date|datum|time|on"
            + @"|at)(?![a-z])|(?<![a-z])datum|fecha",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex PublishedName();

    [GeneratedRegex(
        @"\b(?:updated|modified|edited|aktualisiert|geändert|bearbeitet|mis\sà\sjour|modifié\w*"
            + @"|a[ct]tuali[sz]ad[oa]|modificado|aggiornat[oa]|bijgewerkt|uppdaterad|oppdatert|päivitetty"
            + @"|güncelle\w*|joined|registr\w*|обновлено)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex OtherEvent();

    [GeneratedRegex(
        @"(?<![\d.])(?:0?[1-9]|[12]\d|3[01])\.\s?(?:0?[1-9]|1[0-2])\.\s?\d\d(?![\d.])",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex ShortYear();
}
