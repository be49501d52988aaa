using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Finds which part of a story a message is, and joins the parts: <c>BC-Budget, 2nd Take</c>, <c>Haushalt (Teil 2)</c>.
/// </summary>
public static partial class TakeMark
{
    /// <summary>The part that a slug line or note names; null if there is none.</summary>
    /// <param name="text">Text that may hold the mark.</param>
    /// <param name="story">Name of the story, if it stands elsewhere.</param>
    public static Take? Find(string? text, string? story = null)
    {
        if (text is null || text.Length > 1_000 || Mark().Match(text) is not { Success: true } mark)
            return null;
        var number = int.Parse(mark.Groups["number"].Value, CultureInfo.InvariantCulture);
        // The first addition follows the first part.
        if (mark.Groups["add"].Success)
            number++;
        var name = Letters().Replace(story ?? Mark().Replace(text, " "), " ");
        return number > 0 ? new Take(WhiteSpace.Collapse(name).Trim().ToUpperInvariant(), number) : null;
    }

    /// <summary>
    /// Joins the parts of each story into its first part. A part whose story does not begin here becomes a reason.
    /// </summary>
    public static AgencyDocument Join(AgencyDocument document)
    {
        if (document.Items.All(item => item.Take is null))
            return document;
        var dropped = document.Dropped.ToList();
        var joined = new List<ArticleDraft>();
        var stories = document
            .Items.Index()
            .GroupBy(entry => entry.Item.Take?.Story ?? $"{entry.Index}", entry => entry.Item);
        foreach (var story in stories)
        {
            var parts = story.OrderBy(item => item.Take?.Number ?? 1).ToList();
            var whole = parts.TakeWhile((part, index) => (part.Take?.Number ?? 1) == index + 1).ToList();
            dropped.AddRange(
                parts
                    .Skip(whole.Count)
                    .Select(part =>
                        $"“{part.Headline}” is part {part.Take?.Number} of a story whose part {whole.Count + 1} is missing; "
                        + "send all parts together."
                    )
            );
            if (whole.Count > 0)
                joined.Add(
                    whole.Skip(1).Aggregate(whole[0], AddPart) with
                    {
                        Body = string.Join('\n', whole.Select(part => part.Body)),
                        Expires = whole.Min(part => part.Expires),
                        Pictures = [.. whole.SelectMany(part => part.Pictures)],
                        Take = whole[0].Take is null ? null : whole[0].Take! with { Number = 1 },
                    }
                );
        }
        return document with { Items = joined, Dropped = dropped };
    }

    // Any part may carry the embargo, a doubt or a note.
    private static ArticleDraft AddPart(ArticleDraft story, ArticleDraft part) =>
        new[] { part.Headline, part.Standfirst }
            .OfType<string>()
            .Where(line => line != story.Headline && line != story.Standfirst)
            .Aggregate(story.AddReleaseOf(part), (draft, line) =>
                draft.AddOtherTexts([line]).AddRemoval("the heading of a later part", line)
            );

    [GeneratedRegex(
        @"\b(?:(?<number>\d{1,2})(?:st|nd|rd|th)\s(?:take\b|(?<add>add\b))|(?:take|teil|part|parte|partie"
            + @"|suite)\s(?<number>\d{1,2})\b)(?:\s?(?:/|of|von|de)\s?\d{1,2})?",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Mark();

    [GeneratedRegex(@"[^\p{L}\p{N}]+|\b\d+\b", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Letters();
}
