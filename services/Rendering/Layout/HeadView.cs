using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Layout;

/// <summary>The metadata in the head of a page.</summary>
internal static class HeadView
{
    /// <summary>
    /// Renders the canonical address, link previews, feeds and structured data. Addresses are always those of the main
    /// site, also on mirrors, except for an article's link preview.
    /// </summary>
    public static SafeHtml Render(PageContext context, WebPage page) =>
        Render(context.Site, context.Edition, page, context.Mirror);

    private static SafeHtml Render(SiteOptions site, Edition edition, WebPage page, string? mirror) =>
        SafeHtml.Format(
            $"""
            {Feeds(
                edition,
                page
            )}<link rel="search" type="application/opensearchdescription+xml" title="{edition.Name}" href="/opensearch.xml">
            <link rel="manifest" href="/manifest.webmanifest">
            <link rel="apple-touch-icon" href="{PublicationProfile.For(site).Icons.Touch.Path}">
            {(
                page.Path is null
                    ? SafeHtml.FromTrusted("<meta name=\"robots\" content=\"noindex\">\n")
                    : SafeHtml.Format(
                        $"{Identity(site, page, page.Path)}{Card(site, edition, page, page.Path, mirror)}{StructuredData(site, edition, page, page.Path)}"
                    )
            )}
            """
        );

    /// <summary>
    /// Links to the same page in each language, including its own: search engines ignore translations that do not link
    /// back. Readers of other languages are sent to the site's main language. Empty if there is only one language.
    /// </summary>
    public static SafeHtml Translations(SiteOptions site, IReadOnlyList<(string Language, string Path)> translations) =>
        translations.Count < 2
            ? SafeHtml.None
            : SafeHtml.Join(
                translations
                    .Append(
                        (
                            Language: "x-default",
                            translations
                                .FirstOrDefault(translation => translation.Language == site.Language, translations[0])
                                .Path
                        )
                    )
                    .Select(translation =>
                        SafeHtml.Format(
                            $"<link rel=\"alternate\" hreflang=\"{translation.Language}\" href=\"{site.AddressOf(translation.Path)}\">\n"
                        )
                    )
            );

    private static SafeHtml Feeds(Edition edition, WebPage page) =>
        page.Feed is { } feed && FeedFormat.Parse(feed) is var (_, path)
            ? SafeHtml.Format($"{FeedsOf(path, $"{page.Title} | {edition.Name}")}{FeedsOf(edition.Home, edition.Name)}")
            : FeedsOf(edition.Home, edition.Name);

    private static SafeHtml FeedsOf(string path, string title) =>
        SafeHtml.Join(
            FeedFormat.ForReaders.Select(format =>
                SafeHtml.Format(
                    $"<link rel=\"alternate\" type=\"{format.MediaType}\" title=\"{title} ({format.Name})\" href=\"{format.PathFor(path)}\">\n"
                )
            )
        );

    private static SafeHtml Identity(SiteOptions site, WebPage page, string path)
    {
        var robots = page.NoIndex ? "noindex" : "max-image-preview:large";
        // Search engines distrust a set of alternates that names a page which they must not index.
        var alternates = page.Translations.Where(one => !page.UnindexedPaths.Contains(one.Path)).ToList();
        if (page.NoIndex || page.CanonicalUrl is not null)
            alternates = [];
        return SafeHtml.Format(
            $"""
            <link rel="canonical" href="{SafeUrl.RequireHttp(page.CanonicalUrl) ?? site.AddressOf(path)}">
            {Translations(site, alternates)}<meta name="robots" content="{robots}">

            """
        );
    }

    // Open Graph (ogp.me), and the tags that X needs in addition.
    private static SafeHtml Card(SiteOptions site, Edition edition, WebPage page, string path, string? mirror)
    {
        var article = (page.Subject as PageSubject.ArticlePage)?.Article;
        var image = article is null
            ? null
            : PictureUrls.ForCard(site, article.SharePicture is { } own ? article with { Pictures = [own] } : article);
        return SafeHtml.Format(
            $"""
            <meta property="og:type" content="{(article is null ? "website" : "article")}">
            <meta property="og:site_name" content="{edition.Name}">
            <meta property="og:locale" content="{Locale(article?.Language ?? edition.Language)}">
            <meta property="og:title" content="{page.Title ?? edition.Name}">
            <meta property="og:url" content="{Move(site, site.AddressOf(path), mirror)}">
            {Meta("og:description", page.Description)}{Picture(site, image, mirror)}{(
                article is null ? SafeHtml.None : Story(article)
            )}<meta name="twitter:card" content="{(image is null ? "summary" : "summary_large_image")}">

            """
        );
    }

    // Some messengers make the preview on the sender's phone, which is behind the block.
    private static string Move(SiteOptions site, string url, string? mirror) =>
        mirror is not null && url.StartsWith(site.AddressOf("/"), StringComparison.Ordinal)
            ? mirror + url[site.AddressOf("").Length..]
            : url;

    // Open Graph wants a territory: the one where most speak the language, if the tag has none.
    private static string Locale(string language)
    {
        try
        {
            return CultureInfo.CreateSpecificCulture(language).Name.Replace('-', '_');
        }
        catch (CultureNotFoundException)
        {
            return language.Replace('-', '_');
        }
    }

    private static SafeHtml Picture(SiteOptions site, (PictureFile Image, string? Alt)? picture, string? mirror) =>
        picture is { } card
            ? SafeHtml.Format(
                $"{Meta("og:image", Move(site, card.Image.Address, mirror))}{Meta("og:image:width", card.Image.Width)}{Meta("og:image:height", card.Image.Height)}{Meta("og:image:alt", card.Alt)}"
            )
            : SafeHtml.Format(
                $"{Meta("og:image", Move(site, site.AddressOf(PublicationProfile.For(site).Icons.Large.Path), mirror))}{Meta("og:image:width", IconSet.LargeSize)}{Meta("og:image:height", IconSet.LargeSize)}"
            );

    private static SafeHtml Story(Article article) =>
        SafeHtml.Format(
            $"""
            {Meta("article:published_time", article.FirstPublished.ToRfc3339())}{Meta(
                "article:modified_time",
                article.Updated.ToRfc3339()
            )}{Meta("article:section", article.Section[^1])}{SafeHtml.Join(
                article.Topics.Take(6).Select(topic => Meta("article:tag", topic))
            )}
            """
        );

    private static SafeHtml Meta(string property, object? content) =>
        content?.ToString() is { Length: > 0 } text
            ? SafeHtml.Format($"<meta property=\"{property}\" content=\"{text}\">\n")
            : SafeHtml.None;

    private static SafeHtml StructuredData(SiteOptions site, Edition edition, WebPage page, string path) =>
        page.Subject switch
        {
            PageSubject.ArticlePage { Article: var article, Posts: var posts } => SafeHtml.Join([
                JsonLdWriter.Script(JsonLdWriter.NewsArticle(site, article, posts, name => AuthorPath(article, name))),
                JsonLdWriter.Script(
                    JsonLdWriter.Breadcrumbs(
                        site,
                        [.. Steps(site, article), (new Presentation(article, page.Strings).Headline, article.Path!)]
                    )
                ),
            ]),
            PageSubject.HomePage => JsonLdWriter.Script(
                JsonLdWriter.WebSite(site, edition.Name, path, page.Strings.Language)
            ),
            PageSubject.CollectionPage(var name, var language, var steps, var articles) => SafeHtml.Format(
                $"{JsonLdWriter.Script(JsonLdWriter.Collection(site, name, path, language, articles))}{JsonLdWriter.Script(JsonLdWriter.Breadcrumbs(site, steps))}"
            ),
            _ => SafeHtml.None,
        };

    private static string? AuthorPath(Article article, string name) =>
        ListNames.Author(SectionAddresses.EditionOf(article), name) is { } list ? ListNames.PathOf(list) : null;

    private static IEnumerable<(string Name, string Path)> Steps(SiteOptions site, Article article) =>
        SectionAddresses
            .LevelsInEdition(article)
            .Zip(article.Section, (address, name) => (name, SectionAddresses.GetPath(site, address)));
}
