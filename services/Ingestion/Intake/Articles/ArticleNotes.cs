using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Intake.Articles;

/// <summary>Reads notes for readers that a client sends.</summary>
internal static class ArticleNotes
{
    private const int MaxNotes = 100;
    private const int MaxText = 2_000;
    private const int MaxReason = 10_000;

    /// <summary>Whether a note's text is longer than readers get it.</summary>
    public static bool IsCut(NoteRequest? note) => PlainText.ToLine(note?.Text, 2 * MaxText)?.Length > MaxText;

    /// <summary>
    /// The notes as an article has them. A note that the article has already keeps its time and version.
    /// </summary>
    public static IReadOnlyList<ArticleNote> Clean(
        IReadOnlyList<NoteRequest>? notes,
        IReadOnlyList<ArticleNote> existing,
        string language,
        DateTimeOffset now
    ) =>
        [
            .. (notes ?? [])
                .Take(MaxNotes)
                .Select(note => (note, Text: PlainText.ToLine(note?.Text, MaxText)))
                .Where(pair => pair.Text is not null)
                .Select(pair =>
                    existing.FirstOrDefault(note => note.Kind == pair.note.Kind && note.Text == pair.Text) is { } known
                        ? known with
                        {
                            ShowChanges = pair.note.ShowChanges ?? known.ShowChanges,
                        }
                        : new ArticleNote
                        {
                            Kind = pair.note.Kind,
                            Text = pair.Text!,
                            ShowChanges = pair.note.ShowChanges,
                            Time = (pair.note.Time ?? now).TruncateToMilliseconds(),
                            Language = LanguageTags.ToCanonical(pair.note.Language) ?? language,
                        }
                ),
        ];

    /// <summary>Replaces an article's notes. One with the time of a missing note is that note, edited.</summary>
    public static IReadOnlyList<ArticleNote> Replace(
        Article article,
        IReadOnlyList<NoteRequest>? notes,
        DateTimeOffset now
    )
    {
        var sent = Clean(notes, article.Notes, article.Language, now);
        var missing = article.Notes.Where(note => !sent.Any(note.IsSameAs)).ToList();
        return
        [
            .. sent.Select(note =>
                note.Version == 0 && missing.Find(known => known.Time == note.Time) is { } edited
                    ? note with
                    {
                        Version = edited.Version,
                        Changes = edited.Changes,
                    }
                    : note
            ),
        ];
    }

    /// <summary>The notes of an article with more that a client sends. None is removed or repeated.</summary>
    public static IReadOnlyList<ArticleNote> Add(Article article, IReadOnlyList<NoteRequest>? notes, DateTimeOffset now)
    {
        var sent = Clean(notes, article.Notes, article.Language, now);
        return
        [
            .. article.Notes.Select(note =>
                note with
                {
                    ShowChanges = (sent.FirstOrDefault(note.IsSameAs) ?? note).ShowChanges,
                }
            ),
            .. sent.Where(note => !article.Notes.Any(note.IsSameAs)),
        ];
    }

    /// <summary>The problem of a reason for the desk that is too long; null if there is none.</summary>
    public static Problem? CheckReason(string? note) =>
        note?.Length > MaxReason
            ? new Problem($"note: give at most {MaxReason} characters.")
                .WithCode("tooLong", ("count", MaxReason))
                .At("note")
            : null;
}
