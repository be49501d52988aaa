using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// The words with which a story may be presented. Every output takes its headline from here, so that none lacks a mark.
/// <see cref="Retractions.MayBePromoted"/> says whether the site may choose the story by itself.
/// </summary>
/// <param name="Article">The story.</param>
/// <param name="Strings">The language of the marks.</param>
internal readonly record struct Presentation(Article Article, UiStrings Strings)
{
    /// <summary>The headline, marked if the story is retracted. The sponsor's label must stand beside it.</summary>
    public string Headline => Mark(Article.Headline);

    /// <summary>The headline with all marks, for places that may show nothing else.</summary>
    public string LabelledHeadline => Mark(SponsoredHeadline);

    /// <summary>The headline with only the sponsor's label, for formats that have a field for a retraction.</summary>
    public string SponsoredHeadline =>
        Sponsorship is { } label ? $"{label}{Strings.Colon} {Article.Headline}" : Article.Headline;

    /// <summary>The words that tell readers who has paid for the story; null for editorial content.</summary>
    public string? Sponsorship =>
        Article.SponsoredBy is { } name ? Strings.SponsoredBy.Replace("{name}", name, StringComparison.Ordinal) : null;

    /// <summary>The text below a headline. A retraction takes its place, so that the claim is not repeated.</summary>
    public string? Standfirst => Article.FindRetraction()?.Text ?? Article.Standfirst;

    /// <summary>The retraction with its mark, in place of any description; null if there is none.</summary>
    public string? Retraction => Article.FindRetraction() is { } note ? Mark(note.Text) : null;

    /// <summary>A description that may be shown without the headline.</summary>
    public string Summary => Retraction ?? FeedContent.SummaryOf(Article);

    /// <summary>The mark that stands before the title of a retracted story.</summary>
    public static string GetPrefix(UiStrings strings) => $"{strings.NoteRetraction}{strings.Colon} ";

    /// <summary>The story in its own language.</summary>
    public static Presentation Create(Article article, SiteOptions site) =>
        new(article, FeedBodyWriter.FindStrings(site, article));

    /// <summary>Marks another title of the story, such as that of its video.</summary>
    public string Mark(string title) => Article.IsRetracted() ? GetPrefix(Strings) + title : title;

    /// <summary>The title of a message about one of the story's notes.</summary>
    public string GetNoteTitle(ArticleNote note) =>
        Article.IsRetracted() ? Headline : $"{NotesView.GetName(note.Kind, Strings)}{Strings.Colon} {Article.Headline}";
}
