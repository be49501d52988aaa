using System.Xml;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// Sitemaps (sitemaps.org/protocol.html), including the one for Google News
/// (developers.google.com/search/docs/crawling-indexing/sitemaps/news-sitemap).
/// </summary>
internal static class Sitemap
{
    /// <summary>
    /// Maximum number of articles in one file. The protocol allows 50,000, but a file is one entry in the gateway's
    /// cache and must be rendered within its time limit.
    /// </summary>
    public const int MaxArticles = 5_000;

    /// <summary>Maximum number of articles in one file for Google News.</summary>
    public const int MaxNewsArticles = 1_000;

    /// <summary>Maximum age of an article in Google News.</summary>
    public static readonly TimeSpan NewsAge = TimeSpan.FromHours(48);

    private const string Namespace = "http://www.sitemaps.org/schemas/sitemap/0.9";
    private const string News = "http://www.google.com/schemas/sitemap-news/0.9";

    /// <summary>Writes an index of sitemaps, by path below the site.</summary>
    public static byte[] WriteIndex(SiteOptions site, IEnumerable<(string Path, DateTimeOffset? Changed)> files) =>
        XmlDocumentWriter.Write(xml =>
        {
            xml.WriteStartElement("sitemapindex", Namespace);
            foreach (var (path, changed) in files)
            {
                xml.WriteStartElement("sitemap", Namespace);
                xml.WriteText("loc", site.AddressOf(path), Namespace);
                xml.WriteText("lastmod", changed?.ToRfc3339(), Namespace);
                xml.WriteEndElement();
            }
        });

    /// <summary>Writes a sitemap of pages, by path below the site.</summary>
    public static byte[] WritePages(SiteOptions site, IEnumerable<(string Path, DateTimeOffset? Changed)> pages) =>
        XmlDocumentWriter.Write(xml =>
        {
            xml.WriteStartElement("urlset", Namespace);
            foreach (var (path, changed) in pages)
                Page(xml, site, path, changed, null);
        });

    /// <summary>Writes a sitemap for Google News; it may be empty.</summary>
    public static byte[] WriteNews(SiteOptions site, IReadOnlyList<Article> articles) =>
        XmlDocumentWriter.Write(xml =>
        {
            xml.WriteStartElement("urlset", Namespace);
            xml.WriteAttributeString("xmlns", "news", null, News);
            foreach (var article in articles)
                Page(xml, site, article.Path!, article.Refiled ?? article.Updated, article);
        });

    /// <summary>
    /// The language code for Google News: two or three letters, except for the two codes of written Chinese.
    /// </summary>
    public static string NewsLanguage(string language)
    {
        var subtags = language.ToLowerInvariant().Split('-');
        if (subtags[0] != "zh")
            return subtags[0];
        return subtags.Any(subtag => subtag is "hant" or "tw" or "hk" or "mo") ? "zh-tw" : "zh-cn";
    }

    private static void Page(XmlWriter xml, SiteOptions site, string path, DateTimeOffset? changed, Article? news)
    {
        xml.WriteStartElement("url", Namespace);
        xml.WriteText("loc", site.AddressOf(path), Namespace);
        xml.WriteText("lastmod", changed?.ToRfc3339(), Namespace);
        if (news is not null)
        {
            xml.WriteStartElement("news", News);
            xml.WriteStartElement("publication", News);
            // The name of the article's edition, as on its page.
            xml.WriteText("name", PublicationProfile.For(site).EditionOf(news).Name, News);
            xml.WriteText("language", NewsLanguage(news.Language), News);
            xml.WriteEndElement();
            xml.WriteText("publication_date", news.FirstPublished.ToRfc3339(), News);
            xml.WriteText("title", Presentation.Create(news, site).Headline, News);
            xml.WriteEndElement();
        }
        xml.WriteEndElement();
    }
}
