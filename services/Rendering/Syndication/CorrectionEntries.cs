using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Syndication;

/// <summary>Notes for readers as entries of a feed: each note is an entry that links to its article.</summary>
internal static class CorrectionEntries
{
    /// <summary>The notes of some articles, the latest first.</summary>
    /// <param name="articles">The articles with their notes.</param>
    /// <param name="language">Language of the feed, for the word that names the kind of a note.</param>
    public static IReadOnlyList<Article> Create(IEnumerable<Article> articles, string language) =>
        [
            .. articles
                .SelectMany(article =>
                    article.Notes.Select((note, index) => CreateEntry(article, note, index, language))
                )
                .OrderByDescending(entry => entry.FirstPublished),
        ];

    private static Article CreateEntry(Article article, ArticleNote note, int index, string language) =>
        new()
        {
            // A feed reader shows an entry as new if its id is new. Notes are only added, so their number is lasting.
            Id = $"{article.Id}#note-{index + 1}",
            Version = article.Version,
            Language = note.Language,
            Section = article.Section,
            Headline = new Presentation(article, UiStrings.FindOrEnglish(language)).GetNoteTitle(note),
            Standfirst = note.Text,
            Body = $"<p>{WebUtility.HtmlEncode(note.Text)}</p>",
            FirstPublished = note.Time,
            Updated = article.Status == ArticleStatus.Withdrawn ? article.Updated : note.Time,
            Source = article.Source,
            Path = article.Path,
            Edition = article.Edition,
            SectionPath = article.SectionPath,
        };
}
