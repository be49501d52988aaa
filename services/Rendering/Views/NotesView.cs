using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Views;

/// <summary>Notes for readers about changes of an article, the newest first.</summary>
internal static class NotesView
{
    /// <summary>The notes, or nothing if the article has none.</summary>
    public static SafeHtml Render(Article article, UiStrings strings, bool isOwnPage = false)
    {
        if (article.Notes.Count == 0)
            return SafeHtml.None;
        var notes = article
            .Notes.Index()
            .OrderByDescending(entry => entry.Item.Time)
            .Select(entry => new
            {
                Id = $"changes-{entry.Index + 1}",
                Name = GetName(entry.Item.Kind, strings),
                Time = new TimeModel(entry.Item.Time, strings),
                Lang = PageLayout.LangAttributes(entry.Item.Language),
                entry.Item.Text,
                Changes = LabelChanges(entry.Item, strings),
            });
        return Component.Render(
            "notes",
            strings,
            new
            {
                notes,
                isOwnPage,
                article.Path,
                Lang = PageLayout.LangAttributes(article.Language),
            }
        );
    }

    /// <summary>The notice that stands above the text of a retracted article; empty for any other.</summary>
    public static SafeHtml RenderRetraction(Article article, UiStrings strings)
    {
        if (article.FindRetraction() is not { } note)
            return SafeHtml.None;
        return Component.Render(
            "retraction",
            strings,
            new
            {
                Time = new TimeModel(note.Time, strings),
                Lang = PageLayout.LangAttributes(note.Language),
                Words = note.Text,
            }
        );
    }

    // Most screen readers do not announce del and ins, so each gets a hidden label.
    private static SafeHtml LabelChanges(ArticleNote note, UiStrings strings)
    {
        if (note is not { ShowChanges: true, Changes: { } changes })
            return SafeHtml.None;
        return SafeHtml.FromTrusted(
            changes
                .Replace("<del>", "<del>" + CreateLabel(strings.TextRemoved), StringComparison.Ordinal)
                .Replace("<ins>", "<ins>" + CreateLabel(strings.TextAdded), StringComparison.Ordinal)
        );

        SafeHtml CreateLabel(string word) =>
            SafeHtml.Format($"<i class=\"unseen\" lang=\"{strings.Language}\"> {word}: </i>");
    }

    /// <summary>The word on a card for the article's gravest note, such as Corrected; null without notes.</summary>
    public static LabelModel? FindLabel(Article article, UiStrings strings)
    {
        if (FindGravest(article) is not { } note)
            return null;
        var word = note.Kind switch
        {
            ArticleNoteKind.Retraction => strings.NoteRetraction,
            ArticleNoteKind.Correction => strings.WasCorrected,
            _ => strings.WasUpdated,
        };
        return new() { Text = word, Lang = PageLayout.LangAttributes(strings.Language) };
    }

    /// <summary>
    /// A line for the head of an article that leads to its notes, because few readers reach the end; empty without
    /// notes.
    /// </summary>
    public static SafeHtml Link(Article article, UiStrings strings)
    {
        if (FindGravest(article) is not { } note)
            return SafeHtml.None;
        return Component.Render(
            "notes-link",
            strings,
            new { Name = GetName(note.Kind, strings), Time = new TimeModel(note.Time, strings) }
        );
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
