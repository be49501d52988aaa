namespace Broadsheet.Contracts;

/// <summary>A retracted article keeps its URL and its text. Its note says that the publication takes it back.</summary>
public static class Retractions
{
    /// <summary>The latest note that retracts the article; null if the publication stands by it.</summary>
    public static ArticleNote? FindRetraction(this Article article) =>
        article.Notes.LastOrDefault(note => note.Kind == ArticleNoteKind.Retraction);

    /// <summary>Whether the article has a note that retracts it.</summary>
    public static bool IsRetracted(this Article article) => article.FindRetraction() is not null;

    /// <summary>
    /// Whether the site may recommend or announce the article by itself. Complete lists, such as a section's, and an
    /// editor's own choices show it either way.
    /// </summary>
    public static bool MayBePromoted(this Article article) =>
        article.Status == ArticleStatus.Published && !article.IsRetracted();
}
