using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>Reports in a draft the fields that say whether and when an item may be published.</summary>
public static partial class ExplicitFields
{
    /// <summary>The end of the doubt about an embargo field without a time. A note may give that.</summary>
    public const string OpenEmbargo = ": the item is under embargo without an end.";

    private const int MaxNotes = 50;
    private const int MaxNoteLength = 4_000;

    /// <summary>Adds an embargo; the latest counts. A value that is not fully understood becomes a doubt.</summary>
    /// <param name="draft">The draft.</param>
    /// <param name="field">Name of the field, for the doubt.</param>
    /// <param name="text">Its value; null if there is none, empty if it is there without a time.</param>
    public static ArticleDraft AddEmbargo(this ArticleDraft draft, string field, string? text) =>
        text is null ? draft
        : string.IsNullOrWhiteSpace(text) ? draft.AddDoubt(field + OpenEmbargo)
        : EmbargoParser.Parse(text) is { } end ? draft with { Embargo = new[] { end, draft.Embargo }.Max() }
        : draft.AddDoubt($"{field}: the end of the embargo, “{PlainText.ToLine(text, 60)}”, cannot be read as a time.");

    /// <summary>Adds the embargo of a JSON field.</summary>
    internal static ArticleDraft AddEmbargo(this ArticleDraft draft, string field, LenientJsonObject item) =>
        draft.AddEmbargo(field, item.Has(field) ? item.Text(field) ?? "" : null);

    /// <summary>Adds a doubt for a status that is given and is not one of the usable ones.</summary>
    public static ArticleDraft AddStatus(
        this ArticleDraft draft,
        string field,
        string? status,
        params string[] usable
    ) =>
        status is null || usable.Contains(status)
            ? draft
            : draft.AddDoubt($"{field}: the item's status is “{PlainText.Truncate(status, 40)}”, not usable.");

    public static ArticleDraft AddTypes(this ArticleDraft draft, params IEnumerable<string?> types) =>
        draft with
        {
            Types = [.. draft.Types.Concat(types.OfType<string>()).Take(MaxNotes)],
        };

    public static ArticleDraft AddEditorNotes(this ArticleDraft draft, params IEnumerable<string?> notes)
    {
        var lines = notes.Select(note => PlainText.ToLine(note, MaxNoteLength)).OfType<string>();
        return draft with { EditorNotes = [.. draft.EditorNotes.Union(lines).Take(MaxNotes)] };
    }

    /// <summary>Adds the short texts of a document in which a notice may stand, whatever their field.</summary>
    public static ArticleDraft AddOtherTexts(this ArticleDraft draft, IEnumerable<string> texts)
    {
        var lines = texts
            .Where(text => text.Length <= EmbargoNotice.MaxLength && EmbargoNotice.HasWord(text))
            .Where(text => !text.Contains("</p>", StringComparison.Ordinal))
            .Select(text => PlainText.ToLine(text))
            .OfType<string>();
        return draft with { OtherTexts = [.. draft.OtherTexts.Union(lines).Take(MaxNotes)] };
    }

    /// <summary>Adds what a JSON item says in fields that its standard does not have.</summary>
    internal static ArticleDraft AddOtherFields(this ArticleDraft draft, LenientJsonObject item)
    {
        if (draft is { Status: ArticleStatus.Withdrawn })
            return draft;
        // Superdesk gives local times too, with a zone that is wrong.
        var (name, value) = item.FindTexts()
            .Where(text => IsReleaseName(text.Name) && text.Value.Any(char.IsDigit) && text.Value != "0")
            .OrderByDescending(text => text.Name.StartsWith("utc_", StringComparison.Ordinal))
            .FirstOrDefault();
        var words = item.FindTexts().Select(text => IsReleaseName(text.Name) ? $"Embargo: {text.Value}" : text.Value);
        return (draft is { Embargo: null, Doubts: [] } ? draft.AddEmbargo(name, value) : draft).AddOtherTexts(words);
    }

    /// <summary>Adds what the text of an item says of its release, if that is a document of its own.</summary>
    public static ArticleDraft AddReleaseOf(this ArticleDraft draft, ArticleDraft text) =>
        draft.AddEditorNotes(text.EditorNotes).AddOtherTexts(text.OtherTexts).AddTypes(text.Types) with
        {
            Embargo = new[] { draft.Embargo, text.Embargo }.Max(),
            Doubts = [.. draft.Doubts.Union(text.Doubts)],
            Changes = [.. draft.Changes.Union(text.Changes)],
        };

    /// <summary>
    /// Whether a field gives the time from which an item may be published. Systems name it as they like: utc_embargo,
    /// embargoDate, publish_schedule, scheduledFor.
    /// </summary>
    public static bool IsReleaseName(string name) => ReleaseName().IsMatch(name);

    [GeneratedRegex(
        "embargo|^(?:utc_?)?publish_?(?:schedule|after|from|at)$|^scheduled_?(?:at|for|time|date)$|^not_?before$"
            + "|^release_?(?:at|time)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ReleaseName();
}
