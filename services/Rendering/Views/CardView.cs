using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;

namespace Broadsheet.Rendering.Views;

/// <summary>An article in a list.</summary>
internal static class CardView
{
    // The site's lists say how old news is. Later it is no longer news, and the age only disturbs.
    private static readonly TimeSpan MaxAgeShown = TimeSpan.FromHours(12);
    private const int PicturesOfGallery = 5;
    private const int StandfirstLength = 180;

    /// <summary>Renders a card. <paramref name="after"/> is placed at its end.</summary>
    public static SafeHtml Render(Article article, PageContext context, CardStyle style, SafeHtml after = default)
    {
        var picture = style.Parts.HasFlag(CardParts.Picture) ? PictureView.FindFirst(article) : null;
        var standfirst =
            style.Parts.HasFlag(CardParts.Standfirst)
            || (picture is null && style.Parts.HasFlag(CardParts.StandfirstWithoutPicture))
                ? article.Standfirst
                : null;
        return SafeHtml.Format(
            $"""
            <article class="card{(style.Class is null ? "" : " " + style.Class)}{(picture is null ? " text" : "")} {context.Publication.ColourClassOf(
                SectionAddresses.ForArticle(article)
            )}"{PageLayout.LangAttributes(article.Language, context.Strings)}>
            {Thumbnail(picture, style)}{Kicker(article, context, style)}<h3><a href="{article.Path}">{article.Headline}</a></h3>
            {(
                string.IsNullOrWhiteSpace(standfirst)
                    ? SafeHtml.None
                    : SafeHtml.Format($"<p class=\"standfirst\">{BodyView.Truncate(standfirst, StandfirstLength)}</p>\n")
            )}{Status(article, context, style)}{after}</article>

            """
        );
    }

    /// <summary>
    /// A <c>time</c> element. The script reads its attribute and shows the time in the reader's zone; the text is in
    /// the language of <paramref name="strings"/>.
    /// </summary>
    public static SafeHtml Time(DateTimeOffset instant, UiStrings strings, bool exact) =>
        Time(
            instant,
            strings,
            exact ? strings.FormatDayAndTime(instant) : strings.FormatDay(instant),
            exact ? SafeHtml.FromTrusted(" data-exact") : SafeHtml.None
        );

    /// <summary>A time of day in the publication's zone. The script leaves it as it is.</summary>
    public static SafeHtml Clock(DateTimeOffset instant, UiStrings strings) =>
        Time(instant, strings, strings.FormatClock(instant), SafeHtml.FromTrusted(" data-clock"));

    /// <summary>A time of day that the script shows in the reader's zone.</summary>
    public static SafeHtml LocalClock(DateTimeOffset instant, UiStrings strings) =>
        Time(instant, strings, strings.FormatClock(instant), SafeHtml.FromTrusted(" data-exact"));

    /// <summary>Whether the card would have a picture.</summary>
    public static bool HasPicture(Article article) => PictureView.FindFirst(article) is not null;

    /// <summary>Whether the article is a video or a gallery that can be shown with a picture.</summary>
    public static bool IsVisual(Article article) =>
        HasPicture(article) && (article.Videos.Count > 0 || IsGallery(article));

    /// <summary>
    /// The word that tells an article's kind, such as Live or Video 2:14; empty for a plain report. A section called
    /// Opinion, whose name stands beside it, already says that word.
    /// </summary>
    public static SafeHtml Kind(Article article, UiStrings strings, string? section = null)
    {
        var (style, text) = article switch
        {
            _ when SponsorLabel.Find(article, strings) is { } label => ("kind", label),
            { Kind: ArticleKind.Live, LiveEnded: null } => ("kind now", strings.Live),
            { Kind: ArticleKind.Opinion } when section != strings.Opinion => ("kind", strings.Opinion),
            { Kind: ArticleKind.Analysis } => ("kind", strings.Analysis),
            { Videos.Count: > 0 } => (
                "kind film",
                $"{strings.Video} {Length(article.Videos[0].Duration, strings)}".Trim()
            ),
            _ when IsGallery(article) => (
                "kind album",
                $"{strings.Pictures} {strings.FormatNumber(article.Pictures.Count(PictureView.HasOwnCopy))}"
            ),
            _ => ("", ""),
        };
        return text.Length == 0
            ? SafeHtml.None
            : SafeHtml.Format($"<b class=\"{style}\"{PageLayout.LangAttributes(strings.Language)}>{text}</b> ");
    }

    /// <summary>An author's photograph; the name beside it is its description.</summary>
    public static SafeHtml Portrait(Asset? photo) =>
        photo is null
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<img class=\"portrait\" src=\"{photo.Path}\" width=\"48\" height=\"48\" alt=\"\" loading=\"lazy\">"
            );

    private static SafeHtml Time(DateTimeOffset instant, UiStrings strings, string text, SafeHtml attribute) =>
        SafeHtml.Format(
            $"<time datetime=\"{instant.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture)}\"{attribute}{PageLayout.LangAttributes(strings.Language)}>{text}</time>"
        );

    /// <summary>Whether the article has enough pictures for a gallery.</summary>
    public static bool IsGallery(Article article) =>
        article.Pictures.Count >= PicturesOfGallery
        && article.Pictures.Count(PictureView.HasOwnCopy) >= PicturesOfGallery;

    private static string Length(double? seconds, UiStrings strings) =>
        seconds is > 0 and < 86_400
            ? strings.FormatNumber(
                string.Create(CultureInfo.InvariantCulture, $"{(int)seconds.Value / 60}:{(int)seconds.Value % 60:00}")
            )
            : "";

    // The line below the headline. The word for a note is first, because the script changes the length of the time.
    private static SafeHtml Status(Article article, PageContext context, CardStyle style)
    {
        SafeHtml[] parts =
        [
            Byline(article, context.Strings, style),
            article.RestrictedTo is null ? SafeHtml.None : SafeHtml.Format($"<b>{context.Strings.MembersOnly}</b>"),
            NotesView.Label(article, context.Strings),
            Age(article, context, style),
        ];
        return parts.Where(part => !part.IsEmpty).ToList() is [_, ..] shown
            ? SafeHtml.Format($"<p class=\"meta\">{SafeHtml.Join(shown, " · ")}</p>\n")
            : SafeHtml.None;
    }

    private static SafeHtml Byline(Article article, UiStrings strings, CardStyle style) =>
        style.Parts.HasFlag(CardParts.Byline) && article.Bylines.Count > 0
            ? PageLayout.Fill(
                strings.By,
                "{names}",
                strings.JoinNames([.. article.Bylines.Select(byline => SafeHtml.Format($"<bdi>{byline.Name}</bdi>"))])
            )
            : SafeHtml.None;

    // A running live blog is as old as its last post. Any other time beside the word Live would be wrong.
    private static SafeHtml Age(Article article, PageContext context, CardStyle style)
    {
        if (context.LiveUpdates.TryGetValue(article.Id, out var updated))
            return PageLayout.Fill(context.Strings.Updated, "{moment}", Time(updated, context.Strings, exact: false));
        if ((style.Parts & (CardParts.Clock | CardParts.Day)) != 0)
            return TimeInList(article, context, style);
        return article.Kind == ArticleKind.Live || context.Now - article.FirstPublished > MaxAgeShown
            ? SafeHtml.None
            : Time(article.FirstPublished, context.Strings, exact: false);
    }

    private static SafeHtml TimeInList(Article article, PageContext context, CardStyle style)
    {
        var time = style.Parts.HasFlag(CardParts.Clock)
            ? Clock(article.FirstPublished, context.Strings)
            : Time(article.FirstPublished, context.Strings, exact: false);
        var section = NameOfSection(article, context);
        // The line above the headline already says Opinion.
        return style.Parts.HasFlag(CardParts.SectionBeside) && section != context.Strings.Opinion
            ? SafeHtml.Format($"{time} · <bdi>{section}</bdi>")
            : time;
    }

    private static SafeHtml Kicker(Article article, PageContext context, CardStyle style)
    {
        if (style.Parts.HasFlag(CardParts.Author) && article is { Bylines.Count: > 0, SponsoredBy: null })
            return SafeHtml.Format(
                $"<p class=\"kicker\">{Portrait(context.Publication.FindAuthor(article.Bylines[0].Name)?.Photo)}{article.Bylines[0].Name}</p>\n"
            );
        if (!style.Parts.HasFlag(CardParts.Section))
            return Kind(article, context.Strings) is { IsEmpty: false } only
                ? SafeHtml.Format($"<p class=\"kicker\">{only}</p>\n")
                : SafeHtml.None;
        var (section, name) = (SectionAddresses.ForArticle(article), NameOfSection(article, context));
        var kind = Kind(article, context.Strings, name);
        return SafeHtml.Format(
            $"<p class=\"kicker\">{kind}<a href=\"/{SectionAddresses.Encode(section)}\">{name}</a></p>\n"
        );
    }

    private static string NameOfSection(Article article, PageContext context) =>
        article.Section.Count == 1
            ? context.Publication.NameOf(SectionAddresses.ForArticle(article), article.Section[0])
            : article.Section[^1];

    // No alternative text: the headline beside it says the same and is the same link.
    private static SafeHtml Thumbnail(Picture? picture, CardStyle style) =>
        picture is null ? SafeHtml.None : SafeHtml.Format($"{PictureView.Render(picture, style.Picture, alt: "")}\n");
}
