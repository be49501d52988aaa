using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Views;

/// <summary>An article's page.</summary>
internal static class ArticleView
{
    // Characters of the body, markup included, of a text that only accompanies a video.
    private const int TextOfVideo = 1_500;
    private const int MostInStory = 5;
    private const int MostReadHeadlines = 5;

    public static WebPage Render(
        PageContext context,
        Article article,
        RelatedContent related,
        PageVariant variant = PageVariant.Teaser
    )
    {
        // The page is in the article's language if the site has texts in it, else in the edition's.
        var strings = context.FindStrings(article.Language) ?? context.Strings;
        // A picture without a copy of our own, as in a page saved as text, still has a caption worth reading. Pictures
        // in the text are not repeated.
        var pictures = article
            .Pictures.Where(picture => PictureView.HasOwnCopy(picture) || !string.IsNullOrWhiteSpace(picture.Caption))
            .Where(picture => !PictureView.IsInText(picture, article))
            .ToList();
        // A short text with a video goes with the video, which then has the place of the lead picture.
        var leadsWithVideo = article.Videos.Count > 0 && article.Body.Length < TextOfVideo;
        var embeds = new EmbedView(
            strings,
            [.. article.Pictures, .. article.Videos.Select(video => video.Still).OfType<Picture>()],
            context.Site.EmbedHosts
        );
        // The first picture leads. If a video leads and has no still of its own, it is shown in the player.
        var place =
            !leadsWithVideo ? 0
            : article.Videos[0].Still is null && Embed.Find(article.Videos[0].Address) is null
                ? pictures.FindIndex(PictureView.HasOwnCopy)
            : -1;
        var first = pictures.ElementAtOrDefault(place);
        var lead = leadsWithVideo ? null : first;
        var still = leadsWithVideo ? first : null;
        var others = pictures.Where((_, index) => index != place).ToList();
        // Both stand beside the text on wide screens.
        var (points, otherStories) = (KeyPoints(article, strings), OtherStories(article, context, related, strings));
        var hasMargin = !points.IsEmpty || !otherStories.IsEmpty;
        var (body, videos) = (
            BodyView.Render(
                BodyView.WithRelativeLinks(article.Body, context.Site),
                strings,
                article.Pictures,
                article.Language,
                embeds
            ),
            MediaView.Videos(article, strings, embeds, leadsWithVideo, still)
        );
        body = PaidLinks.Mark(body, article, context.Site);
        var end = article.RestrictedTo is null
            ? FullStory(article, strings)
            : PaywallView.Render(context, article, variant, strings);
        var teaserStyle = article.Restricted is null ? null : PaywallView.Style;
        return new WebPage
        {
            Strings = strings,
            Frames = embeds.Frames,
            Title = article.MetaTitle ?? article.Headline,
            CanonicalUrl = article.CanonicalUrl,
            NoIndex = article.NoIndex is true,
            Description = article.MetaDescription
                ?? BodyView.Truncate(
                    article.Standfirst is { Length: > 0 } standfirst ? standfirst : BodyView.Excerpt(article.Body, 200),
                    200
                ),
            Path = context.IsPreview ? null : article.Path,
            Section = SectionAddresses.ForArticle(article),
            Translations = Translations(article, related),
            Subject = new PageSubject.ArticlePage(article) { Posts = related.Posts },
            Style = LivePostsView.IsShown(article, related.Posts) ? LivePostsView.Style : teaserStyle,
            Subscription = context.IsPreview ? null : LiveSubscription.Create(article),
            Main = SafeHtml.Format(
                $"""
                <article class="story{(hasMargin ? " wide" : "")}{(PictureView.HasOwnCopy(lead) ? " split" : "")}{(
                    article.Kind == ArticleKind.Opinion ? " comment" : ""
                )}"{PageLayout.LangAttributes(
                    article.Language
                )} data-id="{article.Id}" data-version="{article.Version}">
                <header>
                {Breadcrumb(article, context, strings)}
                <h1>{article.Headline}</h1>
                {Paragraph("standfirst", FindOwnStandfirst(article))}{About(article, context, strings)}</header>
                {(leadsWithVideo ? videos : SafeHtml.None)}{(
                    lead is null ? SafeHtml.None : MediaView.Lead(lead, others, strings)
                )}{points}<div class="body">
                {Paragraph("dateline", article.Dateline)}{body}{end}{SponsorView.Render(context.Sponsor, strings)}
                </div>
                {LivePostsView.Render(article, related.Posts, context.Site, strings, embeds)}{NotesView.Render(article, strings, isOwnPage: true)}{MediaView.Audio(article)}{(leadsWithVideo ? SafeHtml.None : videos)}{MediaView.Pictures(
                    lead,
                    others,
                    strings
                )}<footer>
                {Topics(article, strings)}{AlsoReported(article, strings)}{Origin(article, context, strings)}{OtherAddresses(
                    article,
                    context,
                    strings
                )}</footer>
                {otherStories}</article>
                {Others(related, context, strings)}
                """
            ),
        };
    }

    // Articles about the same story, and the most read.
    private static SafeHtml OtherStories(
        Article article,
        PageContext context,
        RelatedContent related,
        UiStrings strings
    )
    {
        var stories = SafeHtml.Join([SameStory(article, related, strings), MostRead(context, strings)]);
        return stories.IsEmpty ? stories : SafeHtml.Format($"<aside class=\"company\">\n{stories}</aside>\n");
    }

    // Many feeds give the first words of a text as its summary: readers would see them twice.
    private static string? FindOwnStandfirst(Article article)
    {
        var start = article.Standfirst?.TrimEnd('…', '.', ' ') ?? "";
        return
            start.Length > 20
            && BodyView
                .Excerpt(article.Body, 500)
                .Contains(start[..Math.Min(start.Length, 80)], StringComparison.Ordinal)
            ? null
            : article.Standfirst;
    }

    // One article for each language, including its own; empty if there is only one language.
    private static IReadOnlyList<(string, string)> Translations(Article article, RelatedContent related)
    {
        var others = related
            .SameStory.Where(other => other.Language != article.Language)
            .DistinctBy(other => other.Language)
            .Select(other => (other.Language, other.Path!))
            .ToList();
        return others.Count == 0 ? [] : [(article.Language, article.Path!), .. others];
    }

    private static SafeHtml Breadcrumb(Article article, PageContext context, UiStrings strings)
    {
        var sections = SectionAddresses
            .LevelsInEdition(article)
            .Zip(article.Section, (address, name) =>
                (Address: address, Name: context.Publication.NameOf(address, name))
            )
            .ToList();
        var links = sections.Select(section =>
            SafeHtml.Format($"<li><a href=\"/{SectionAddresses.Encode(section.Address)}\">{section.Name}</a></li>")
        );
        return SafeHtml.Format(
            $"<nav class=\"breadcrumb\" aria-label=\"{strings.Breadcrumb}\">{CardView.Kind(article, strings, sections[0].Name)}<ol>{links}</ol></nav>"
        );
    }

    private static SafeHtml Paragraph(string style, string? text) =>
        string.IsNullOrWhiteSpace(text) ? SafeHtml.None : SafeHtml.Format($"<p class=\"{style}\">{text}</p>\n");

    private static SafeHtml About(Article article, PageContext context, UiStrings strings)
    {
        var updated =
            article.Updated > article.FirstPublished
                ? SafeHtml.Format(
                    $"<p class=\"meta updated\">{PageLayout.Fill(strings.Updated, "{moment}", CardView.Time(article.Updated, strings, exact: true))}</p>\n"
                )
                : SafeHtml.None;
        var share = ShareView.Render(context.Site.AddressOf(article.Path!), article.Headline, strings);
        var tools = context.IsPreview ? SafeHtml.None : SafeHtml.Join([ReadingTools(article, context, strings), share]);
        return SafeHtml.Format(
            $"""
            <div class="about"{PageLayout.LangAttributes(strings.Language)}>
            {Bylines(article, context, strings)}<p class="meta">{ReadingTime(article, strings)}{CardView.Time(
                article.FirstPublished,
                strings,
                exact: true
            )}</p>
            {updated}{NotesView.Link(article, strings)}{tools}</div>

            """
        );
    }

    // Shown by the script, if the browser can do it. Voices are found late; their button is the first, so that it moves
    // no other.
    private static SafeHtml ReadingTools(Article article, PageContext context, UiStrings strings) =>
        SafeHtml.Format(
            $"""
            <button type="button" data-listen aria-pressed="false" hidden><span>{strings.Listen}</span></button>
            <button type="button" data-size aria-label="{strings.TextSize}" hidden>Aa</button>
            {SaveButton(article, context, strings)}

            """
        );

    // A saved copy would outlive the reader's sign-in and membership.
    private static SafeHtml SaveButton(Article article, PageContext context, UiStrings strings) =>
        SafeHtml.If(article.RestrictedTo is null, () =>
            SafeHtml.Format(
                $"<button type=\"button\" data-save=\"{context.GetPath(ReservedPaths.Saved)}\" "
                    + $"aria-pressed=\"false\" hidden><span>{strings.Save}</span></button>"
            )
        );

    private static SafeHtml Bylines(Article article, PageContext context, UiStrings strings)
    {
        if (article.Bylines.Count == 0)
            return SafeHtml.None;
        var edition = SectionAddresses.EditionOf(article);
        var names = article
            .Bylines.Select(byline =>
                ListNames.Author(edition, byline.Name) is { } list
                    ? SafeHtml.Format(
                        $"<a rel=\"author\" href=\"{ListNames.PathOf(list)}\"><bdi>{byline.Name}</bdi></a>"
                    )
                    : SafeHtml.Format($"<b>{byline.Name}</b>")
            )
            .ToList();
        var profiles = article.Bylines.Select(byline => context.Publication.FindAuthor(byline.Name)).ToList();
        var photos = profiles.Select(profile => CardView.Portrait(profile?.Photo));
        // With several authors it would not be clear whose role it is.
        var role = profiles is [{ Role: { Length: > 0 } only }]
            ? SafeHtml.Format(
                $" <span class=\"small\"{PageLayout.LangAttributes(context.Site.Language, strings)}>{only}</span>"
            )
            : SafeHtml.None;
        return SafeHtml.Format(
            $"<p class=\"byline\">{photos}<span>{PageLayout.Fill(strings.By, "{names}", strings.JoinNames(names))}{role}</span></p>\n"
        );
    }

    private static SafeHtml Topics(Article article, UiStrings strings)
    {
        var edition = SectionAddresses.EditionOf(article);
        var links = article
            .Topics.Select(topic => (Topic: topic, List: ListNames.Topic(edition, topic)))
            .Where(topic => topic.List is not null)
            .DistinctBy(topic => topic.List)
            .Select(topic => SafeHtml.Format($"<li><a href=\"{ListNames.PathOf(topic.List!)}\">{topic.Topic}</a></li>"))
            .ToList();
        return links.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<section class=\"pills\"><h2{PageLayout.LangAttributes(strings.Language)}>{strings.Topics}</h2><ul>{links}</ul></section>\n"
            );
    }

    // Stands before the time, which the script makes longer: so nothing moves.
    private static SafeHtml ReadingTime(Article article, UiStrings strings) =>
        BodyView.CountReadingMinutes(Paywall.Join(article).Body) is > 0 and var minutes
            ? SafeHtml.Format(
                $"{strings.ReadingTime.Replace("{minutes}", strings.FormatNumber(minutes), StringComparison.Ordinal)} · "
            )
            : SafeHtml.None;

    private static SafeHtml KeyPoints(Article article, UiStrings strings) =>
        article.KeyPoints is not { Count: > 0 } points
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<aside class=\"points\"><h2{PageLayout.LangAttributes(strings.Language)}>{strings.KeyPoints}</h2><ul>{points.Select(point => SafeHtml.Format($"<li>{point}</li>"))}</ul></aside>\n"
            );

    // Other articles about the story in the same language, the newest first.
    private static SafeHtml SameStory(Article article, RelatedContent related, UiStrings strings)
    {
        var links = related
            .SameStory.Where(other => other.Language == article.Language)
            .Take(MostInStory)
            .Select(other =>
                SafeHtml.Format(
                    $"<li><a href=\"{other.Path}\">{other.LabelHeadline(strings)}</a> <span class=\"small\">{OtherSource(article, other)}{CardView.Time(other.FirstPublished, strings, exact: false)}</span></li>"
                )
            )
            .ToList();
        return links.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<h2{PageLayout.LangAttributes(strings.Language)}>{strings.InThisStory}</h2><ul>{links}</ul>\n"
            );
    }

    // The name of the source, if it is not the article's own.
    private static SafeHtml OtherSource(Article article, Article other) =>
        other.Source.Name == article.Source.Name
            ? SafeHtml.None
            : SafeHtml.Format($"<bdi>{other.Source.Name}</bdi> · ");

    private static SafeHtml MostRead(PageContext context, UiStrings strings) =>
        context.MostRead.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<div class=\"ranking\">{MostReadView.Headlines(context, strings, MostReadHeadlines)}</div>\n"
            );

    // Other sources that delivered the same text.
    private static SafeHtml AlsoReported(Article article, UiStrings strings)
    {
        var all = article
            .AlsoFrom.Select(source =>
                SafeUrl.RequireHttp(source.Address) is { } address
                    ? SafeHtml.Format($"<li><a href=\"{address}\" rel=\"external noopener\">{source.Name}</a></li>")
                    : SafeHtml.Format($"<li>{source.Name}</li>")
            )
            .ToList();
        return all.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<section class=\"also\"><h2{PageLayout.LangAttributes(strings.Language)}>{strings.AlsoReported}</h2><ul>{all}</ul></section>\n"
            );
    }

    // Many feeds bring headlines only. Their readers are led on to the source.
    private static SafeHtml FullStory(Article article, UiStrings strings) =>
        article.Body.Length == 0 && SafeUrl.RequireHttp(article.Source.Address) is { } address
            ? SafeHtml.Format(
                $"<p{PageLayout.LangAttributes(strings.Language)}><a href=\"{address}\" rel=\"external noopener\">{PageLayout.Fill(
                    strings.FullStory,
                    "{source}",
                    SafeHtml.Format($"<bdi>{article.Source.Name}</bdi>")
                )}</a></p>"
            )
            : SafeHtml.None;

    // Where the text comes from. The publication does not name itself.
    private static SafeHtml Origin(Article article, PageContext context, UiStrings strings)
    {
        var source = article.Source;
        var rights = Paragraph("small", source.Rights == source.Name ? null : source.Rights);
        if (source.Address is null && (context.Site.IsOwnName(source.Name) || source.Name == context.Edition.Name))
            return rights;
        var name = SafeUrl.RequireHttp(source.Address) is { } address
            ? SafeHtml.Format($"<a href=\"{address}\" rel=\"external noopener\">{source.Name}</a>")
            : SafeHtml.Format($"{source.Name}");
        return SafeHtml.Format(
            $"""
            <div>
            <p class="small"{PageLayout.LangAttributes(strings.Language)}>{PageLayout.Fill(
                strings.Source,
                "{source}",
                SafeHtml.Format($"<bdi>{name}</bdi>")
            )}</p>
            {rights}</div>

            """
        );
    }

    // Links to the same page on mirrors, for readers whose access to this address is blocked.
    private static SafeHtml OtherAddresses(Article article, PageContext context, UiStrings strings)
    {
        var ours = context.OtherAddresses.Select(address =>
            (Text: new Uri(address).Host, Address: address.TrimEnd('/') + article.Path)
        );
        var links = ours.Select(link =>
                SafeHtml.Format(
                    $"<li><a href=\"{link.Address}\" rel=\"nofollow noopener\"><bdi>{link.Text}</bdi></a></li>"
                )
            )
            .ToList();
        return links.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<section class=\"also mirrors\"><h2{PageLayout.LangAttributes(strings.Language)}>{strings.OtherAddresses}</h2><ul>{links}</ul></section>\n"
            );
    }

    private static SafeHtml Others(RelatedContent related, PageContext context, UiStrings strings)
    {
        // The newest articles are only headlines, so that this page stays cached while their texts and pictures change.
        var (articles, title, layout) =
            related.Related.Count > 0
                ? (related.Related, strings.Related, BandLayout.Row)
                : (related.Newest, strings.MoreNews, BandLayout.Lines);
        return articles.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format(
                $"""
                <aside class="block related" aria-labelledby="related"><h2 id="related"{PageLayout.LangAttributes(
                    strings.Language,
                    context.Strings
                )}>{title}</h2>
                {BandView.Cards(new Band(layout, null, articles), context)}
                </aside>
                """
            );
    }
}
