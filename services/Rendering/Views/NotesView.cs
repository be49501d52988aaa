using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;

namespace Broadsheet.Rendering.Views;

/// <summary>Notes for readers about changes of an article, the newest first.</summary>
internal static class NotesView
{
    /// <summary>Id of the notes on their article's own page.</summary>
    public const string Anchor = "notes";

    /// <summary>The notes, or nothing if the article has none.</summary>
    public static SafeHtml Render(Article article, UiStrings strings, string? id = null)
    {
        if (article.Notes.Count == 0)
            return SafeHtml.None;
        var notes = article
            .Notes.OrderByDescending(note => note.Time)
            .Select(note =>
                SafeHtml.Format(
                    $"<li><b>{GetName(note.Kind, strings)}</b> {CardView.Time(note.Time, strings, exact: true)} <span{PageLayout.LangAttributes(note.Language)}>{note.Text}</span></li>\n"
                )
            )
            .ToList();
        var language = PageLayout.LangAttributes(strings.Language);
        return SafeHtml.Format($"<ul class=\"notes\"{SafeHtml.Attribute("id", id)}{language}>\n{notes}</ul>\n");
    }

    /// <summary>The word on a card for the article's gravest note, such as Corrected; empty without notes.</summary>
    public static SafeHtml Label(Article article, UiStrings strings)
    {
        if (FindGravest(article) is not { } note)
            return SafeHtml.None;
        var word = note.Kind switch
        {
            ArticleNoteKind.Retraction => strings.NoteRetraction,
            ArticleNoteKind.Correction => strings.WasCorrected,
            _ => strings.WasUpdated,
        };
        return SafeHtml.Format($"<b{PageLayout.LangAttributes(strings.Language)}>{word}</b>");
    }

    /// <summary>
    /// A line for the head of an article that leads to its notes, because few readers reach the end; empty without
    /// notes.
    /// </summary>
    public static SafeHtml Link(Article article, UiStrings strings)
    {
        if (FindGravest(article) is not { } note)
            return SafeHtml.None;
        var (name, time) = (GetName(note.Kind, strings), CardView.Time(note.Time, strings, exact: true));
        return SafeHtml.Format($"<p class=\"meta updated\"><a href=\"#{Anchor}\">{name}</a> · {time}</p>\n");
    }

    // A later update must not hide a correction or a retraction.
    private static ArticleNote? FindGravest(Article article) =>
        article.Notes.MaxBy(note =>
            (note.Kind == ArticleNoteKind.Retraction, note.Kind == ArticleNoteKind.Correction, note.Time)
        );

    /// <summary>The word for a kind of note.</summary>
    public static string GetName(ArticleNoteKind kind, UiStrings strings) =>
        kind switch
        {
            ArticleNoteKind.Correction => strings.NoteCorrection,
            ArticleNoteKind.Clarification => strings.NoteClarification,
            ArticleNoteKind.Update => strings.NoteUpdate,
            _ => strings.NoteRetraction,
        };
}
