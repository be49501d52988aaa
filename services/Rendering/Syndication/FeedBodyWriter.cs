using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Charts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Syndication;

/// <summary>The HTML of an article in a feed.</summary>
internal static class FeedBodyWriter
{
    /// <summary>
    /// Notes, lead picture, text, posts, videos and audio with absolute addresses. If the rights allow only the
    /// summary: the notes with the summary, or null without notes. Ingestion has sanitised the body.
    /// </summary>
    public static string? Write(FeedContent feed, Article article)
    {
        var strings = FindStrings(feed.Site, article);
        var notes = SafeHtml.Join(
            article
                .Notes.OrderByDescending(note => note.Time)
                .Select(note =>
                    SafeHtml.Format($"<p><strong>{NotesView.GetName(note.Kind, strings)}:</strong> {note.Text}</p>\n")
                )
        );
        if (!feed.Syndication.MayCarryWhole(article.Source.Name))
            return notes.IsEmpty ? null : SafeHtml.Format($"{notes}<p>{FeedContent.SummaryOf(article)}</p>").ToString();
        var lead = article.Pictures.Take(1).Select(picture => Figure(feed.Site, article, picture));
        var text = SafeHtml.FromTrusted(WriteText(feed.Site, article));
        var posts = feed.Posts[article.Id].Select(post => Post(feed.Site, article, post, strings));
        var html = SafeHtml.Format($"{notes}{lead}{text}{posts}{FeedPlayers.WriteLoose(feed.Site, article)}");
        return html.IsEmpty ? null : html.ToString();
    }

    /// <summary>The text and the pictures of a post, with absolute addresses.</summary>
    public static SafeHtml WritePost(SiteOptions site, Article article, LivePost post)
    {
        var content = article with { Body = post.Body, Pictures = post.Pictures };
        var pictures = post.Pictures.Select(picture => Figure(site, content, picture));
        return SafeHtml.Format($"{SafeHtml.FromTrusted(WriteText(site, content))}{pictures}");
    }

    private static SafeHtml Post(SiteOptions site, Article article, LivePost post, UiStrings strings)
    {
        var link = site.AddressOf(LivePostsView.GetPath(article, post));
        var time = TimeElement.Render(post.Published, strings, exact: true);
        return SafeHtml.Format(
            $"\n<h2><a href=\"{link}\">{time}</a> {post.Headline}</h2>\n{WritePost(site, article, post)}"
        );
    }

    private static SafeHtml Figure(SiteOptions site, Article article, Picture picture)
    {
        // A picture in the text is not repeated beside it.
        if (PictureUrls.Find(site, picture) is not { } image || PictureView.IsInText(picture, article))
            return SafeHtml.None;
        var words = string.Join(
            ' ',
            new[] { picture.Caption, picture.Credit is null ? null : $"({picture.Credit})" }.Where(text =>
                !string.IsNullOrWhiteSpace(text)
            )
        );
        var caption = words.Length == 0 ? SafeHtml.None : SafeHtml.Format($"<figcaption>{words}</figcaption>");
        return SafeHtml.Format(
            $"<figure><img src=\"{image.Address}\" alt=\"{picture.Alt ?? ""}\">{caption}</figure>\n"
        );
    }

    /// <summary>
    /// The text alone, with absolute addresses. Pictures in it are the site's own copies, if there are any. A chart is
    /// its table, which for other news systems <paramref name="keepsCharts"/> with its attributes.
    /// </summary>
    public static string WriteText(SiteOptions site, Article article, bool keepsCharts = false) =>
        article
            .Pictures.Where(picture => PictureView.HasOwnCopy(picture) && PictureView.IsInText(picture, article))
            .Aggregate(
                FigureCaptions.CompletePlainly(
                    Paywall.RemoveMarker(
                        PaidLinks.Mark(
                            FeedPlayers.ReplacePlaced(
                                site,
                                article,
                                keepsCharts ? WithAbsoluteNoteLinks(site, article) : WriteTables(site, article)
                            ),
                            article,
                            site
                        )
                    ),
                    article.Pictures
                ),
                (body, picture) =>
                    body.Replace(
                        $"<img src=\"{picture.Address!.Replace("&", "&amp;", StringComparison.Ordinal)}\"",
                        $"<img src=\"{PictureUrls.Find(site, picture)!.Address}\"",
                        StringComparison.Ordinal
                    )
            ) + LinkToRest(site, article);

    private static SafeHtml LinkToRest(SiteOptions site, Article article)
    {
        if (article.Restricted is null)
            return SafeHtml.None;
        var (strings, url) = (FindStrings(site, article), site.AddressOf(article.Path!));
        return SafeHtml.Format($"\n<p>{strings.PaywallText} <a href=\"{url}\">{strings.ReadOnline}</a></p>");
    }

    /// <summary>The site's texts in an article's language, or else in that of its edition.</summary>
    public static UiStrings FindStrings(SiteOptions site, Article article) =>
        PublicationProfile.For(site).FindStrings(article.Language)
        ?? PublicationProfile.For(site).EditionOf(article).Strings;

    private static string WriteTables(SiteOptions site, Article article) =>
        ChartView.ToTables(WithAbsoluteNoteLinks(site, article), FindStrings(site, article));

    // Links to notes in the text lead nowhere in a feed reader, so they lead to the article's page.
    internal static string WithAbsoluteNoteLinks(SiteOptions site, Article article) =>
        article.Path is { } path
            ? article.Body.Replace("<a href=\"#", $"<a href=\"{site.AddressOf(path)}#", StringComparison.Ordinal)
            : article.Body;
}
