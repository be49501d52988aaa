using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.ReadModel;

namespace Broadsheet.Rendering.Views;

/// <summary>An article in a list.</summary>
internal static class CardView
{
    // The site's lists say how old news is. Later it is no longer news, and the age only disturbs.
    private static readonly TimeSpan MaxAgeShown = TimeSpan.FromHours(12);

    private const int PicturesOfGallery = 5;
    private const int StandfirstLength = 180;

    public static CardModel Create(Article article, PageContext context, CardStyle style)
    {
        var strings = context.Strings;
        var address = SectionAddresses.ForArticle(article);
        var section = article.Section is [var only] ? context.Publication.NameOf(address, only) : article.Section[^1];
        var layout = CreateLayout(article, context, style, section);
        var story = new Presentation(article, strings);
        return new()
        {
            Headline = story.Headline,
            LabelledHeadline = story.LabelledHeadline,
            Url = article.Path!,
            Lang = PageLayout.LangAttributes(article.Language, strings),
            Label = FindLabel(article, strings, layout.HasSection ? section : null),
            Standfirst = string.IsNullOrWhiteSpace(story.Standfirst)
                ? null
                : BodyView.Truncate(story.Standfirst, StandfirstLength),
            Picture = FindPicture(article),
            Section = new()
            {
                Name = section,
                Url = SectionAddresses.GetPath(context.Site, address),
                Colour = context.Publication.ColourClassOf(address),
            },
            Authors = LinkView.ListAuthors(article, context, strings),
            Published = new(article.FirstPublished, strings),
            Time = RenderTime(article, context, style.Parts),
            MembersOnly = article.RestrictedTo is null ? null : strings.MembersOnly,
            Note = NotesView.FindLabel(article, strings),
            Layout = layout,
            Posts =
            [
                .. (context.LiveUpdates.GetValueOrDefault(article.Id)?.Posts ?? []).Select(post =>
                    CreatePost(article, post, strings)
                ),
            ],
            ListSections = () => LinkView.ListSections(article, context),
            ListTopics = () => LinkView.ListTopics(article, context),
            Sponsorship = story.Sponsorship,
        };
    }

    public static List<CardModel> Create(IEnumerable<Article> articles, PageContext context, CardStyle style) =>
        [.. articles.Select(article => Create(article, context, style))];

    public static PictureModel? FindPicture(Article article) =>
        PictureView.FindFirst(article) is { } picture ? new(picture) : null;

    /// <summary>Whether the card would have a picture.</summary>
    public static bool HasPicture(Article article) => PictureView.FindFirst(article) is not null;

    /// <summary>Whether the article is a video or a gallery that can be shown with a picture.</summary>
    public static bool IsVisual(Article article) =>
        HasPicture(article) && (article.Videos.Count > 0 || IsGallery(article));

    /// <summary>Whether the article has enough pictures for a gallery.</summary>
    public static bool IsGallery(Article article) =>
        article.Pictures.Count >= PicturesOfGallery
        && article.Pictures.Count(PictureView.HasOwnCopy) >= PicturesOfGallery;

    /// <summary>
    /// The word that tells an article's kind, such as Live or Video 2:14; null for a plain report. A section called
    /// Opinion, whose name stands beside it, already says that word.
    /// </summary>
    public static LabelModel? FindLabel(Article article, UiStrings strings, string? section)
    {
        return article switch
        {
            _ when new Presentation(article, strings).Sponsorship is { } label => CreateLabel(label),
            { Kind: ArticleKind.Live, LiveEnded: null } => CreateLabel(strings.Live, "kind now"),
            { Kind: ArticleKind.Opinion } when section != strings.Opinion => CreateLabel(strings.Opinion),
            { Kind: ArticleKind.Analysis } => CreateLabel(strings.Analysis),
            { Videos: [var video, ..] } => CreateLabel(
                $"{strings.Video} {FormatLength(video.Duration, strings)}".Trim(),
                "kind film"
            ),
            _ when IsGallery(article) => CreateLabel(
                $"{strings.Pictures} {strings.FormatNumber(article.Pictures.Count(PictureView.HasOwnCopy))}",
                "kind album"
            ),
            _ => null,
        };

        LabelModel CreateLabel(string text, string classes = "kind") =>
            new()
            {
                Text = text,
                Class = classes,
                Lang = PageLayout.LangAttributes(strings.Language),
            };
    }

    private static PostModel CreatePost(Article blog, LivePost post, UiStrings strings) =>
        new()
        {
            Title = LivePostsView.GetTitle(post),
            Url = LivePostsView.GetPath(blog, post),
            Published = new(post.Published, strings),
        };

    private static string FormatLength(double? seconds, UiStrings strings) =>
        seconds is > 0 and < 86_400
            ? strings.FormatNumber(
                string.Create(CultureInfo.InvariantCulture, $"{(int)seconds.Value / 60}:{(int)seconds.Value % 60:00}")
            )
            : "";

    private static CardLayoutModel CreateLayout(Article article, PageContext context, CardStyle style, string section)
    {
        var parts = style.Parts;
        var hasPicture = parts.HasFlag(CardParts.Picture) && HasPicture(article);
        return new()
        {
            Class = style.Class,
            PictureSize = hasPicture ? style.Picture.Name : null,
            IsFirst = style.Picture.IsFirst,
            HasSection = parts.HasFlag(CardParts.Section),
            HasAuthor = parts.HasFlag(CardParts.Author) && article is { Bylines.Count: > 0, SponsoredBy: null },
            HasStandfirst =
                parts.HasFlag(CardParts.Standfirst)
                || (!hasPicture && parts.HasFlag(CardParts.StandfirstWithoutPicture)),
            HasByline = parts.HasFlag(CardParts.Byline) && article.Bylines.Count > 0,
            // The line above the headline already says Opinion.
            HasSectionBeside =
                parts.HasFlag(CardParts.SectionBeside)
                && section != context.Strings.Opinion
                && !context.LiveUpdates.ContainsKey(article.Id),
        };
    }

    // A running live blog is as old as its last post. Any other time beside the word Live would be wrong.
    private static SafeHtml RenderTime(Article article, PageContext context, CardParts parts)
    {
        var strings = context.Strings;
        if (context.LiveUpdates.TryGetValue(article.Id, out var updated))
            return PageLayout.Fill(
                strings.Updated,
                "{moment}",
                TimeElement.Render(updated.Time, strings, exact: false)
            );
        if (parts.HasFlag(CardParts.Clock))
            return TimeElement.RenderClock(article.FirstPublished, strings);
        var isFresh = article.Kind != ArticleKind.Live && context.Now - article.FirstPublished <= MaxAgeShown;
        return isFresh || parts.HasFlag(CardParts.Day)
            ? TimeElement.Render(article.FirstPublished, strings, exact: false)
            : SafeHtml.None;
    }
}
