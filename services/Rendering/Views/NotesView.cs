using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;

namespace Broadsheet.Rendering.Views;

/// <summary>Notes for readers about changes of an article, the newest first.</summary>
internal static class NotesView
{
    /// <summary>Id of the notes on their article's own page.</summary>
    private const string Anchor = "notes";

    /// <summary>The notes, or nothing if the article has none.</summary>
    public static SafeHtml Render(Article article, UiStrings strings, bool isOwnPage = false)
    {
        if (article.Notes.Count == 0)
            return SafeHtml.None;
        var notes = article
            .Notes.Index()
            .OrderByDescending(entry => entry.Item.Time)
            .Select(entry =>
            {
                var (note, anchor) = (entry.Item, $"changes-{entry.Index + 1}");
                var changes =
                    note is not { ShowChanges: true, Changes.Length: > 0 } ? SafeHtml.None
                    : isOwnPage ? RenderChanges(note.Changes, anchor, article.Language, strings)
                    : SafeHtml.Format($"<a href=\"{article.Path}#{anchor}\">{strings.WhatChanged}</a>");
                return SafeHtml.Format(
                    $"<li><b>{GetName(note.Kind, strings)}</b> {CardView.Time(note.Time, strings, exact: true)} <span{PageLayout.LangAttributes(note.Language)}>{note.Text}</span>{changes}</li>\n"
                );
            })
            .ToList();
        var id = isOwnPage ? Anchor : null;
        var language = PageLayout.LangAttributes(strings.Language);
        return SafeHtml.Format($"<ul class=\"notes\"{SafeHtml.Attribute("id", id)}{language}>\n{notes}</ul>\n");
    }

    // Most screen readers do not announce del and ins, so each gets a hidden label. The anchor is inside the details,
    // which makes browsers open them for a link.
    private static SafeHtml RenderChanges(string changes, string anchor, string language, UiStrings strings)
    {
        var text = SafeHtml.FromTrusted(
            changes
                .Replace("<del>", "<del>" + CreateLabel(strings.TextRemoved), StringComparison.Ordinal)
                .Replace("<ins>", "<ins>" + CreateLabel(strings.TextAdded), StringComparison.Ordinal)
        );
        return SafeHtml.Format(
            $"""
            <details><summary>{strings.WhatChanged}</summary>
            <p id="{anchor}" aria-hidden="true"><del>{strings.TextRemoved}</del> · <ins>{strings.TextAdded}</ins></p>
            <div{PageLayout.LangAttributes(language)} data-nosnippet>{text}</div></details>
            """
        );

        SafeHtml CreateLabel(string word) =>
            SafeHtml.Format($"<i class=\"unseen\" lang=\"{strings.Language}\"> {word}: </i>");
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
