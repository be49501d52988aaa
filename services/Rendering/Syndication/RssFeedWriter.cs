using System.Xml;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// RSS 2.0 (rssboard.org/rss-specification), following the RSS Advisory Board's best practices: absolute addresses,
/// <c>atom:link rel="self"</c>, and the description before the text. Each author is a <c>dc:creator</c>, since RSS's
/// own <c>author</c> must be a mail address. Pages are linked as in RFC 5005.
/// </summary>
internal static class RssFeedWriter
{
    private const string Content = "http://purl.org/rss/1.0/modules/content/";
    private const string Dublin = "http://purl.org/dc/elements/1.1/";

    public static byte[] Write(FeedContent feed) =>
        XmlDocumentWriter.Write(xml =>
        {
            xml.WriteStartElement("rss");
            xml.WriteAttributeString("version", "2.0");
            xml.WriteAttributeString("xmlns", "atom", null, XmlDocumentWriter.AtomNamespace);
            xml.WriteAttributeString("xmlns", "content", null, Content);
            xml.WriteAttributeString("xmlns", "dc", null, Dublin);
            xml.WriteAttributeString("xmlns", "media", null, XmlDocumentWriter.MediaNamespace);
            xml.WriteStartElement("channel");
            xml.WriteText("title", feed.Title);
            xml.WriteText("link", feed.Site.AddressOf(feed.Path));
            xml.WriteText("description", feed.Title);
            xml.WriteText("language", feed.Language);
            FeedXmlWriter.PageLinks(xml, feed, FeedFormat.Rss);
            if (feed.Articles.Count > 0)
                xml.WriteText("lastBuildDate", feed.Updated.ToRfc822());
            xml.WriteText("generator", "Broadsheet");
            foreach (var article in feed.Articles)
                Item(xml, feed, article);
        });

    private static void Item(XmlWriter xml, FeedContent feed, Article article)
    {
        xml.WriteStartElement("item");
        xml.WriteTitle(Presentation.Create(article, feed.Site).LabelledHeadline);
        xml.WriteText("link", feed.Site.AddressOf(article.Path!));
        xml.WriteStartElement("guid");
        // A former address may no longer lead here.
        var isLink = feed.IdOf(article).StartsWith(feed.Site.AddressOf("/"), StringComparison.Ordinal);
        xml.WriteAttributeString("isPermaLink", isLink ? "true" : "false");
        xml.WriteString(feed.IdOf(article));
        xml.WriteEndElement();
        xml.WriteText("pubDate", article.FirstPublished.ToRfc822());
        foreach (var byline in article.Bylines)
            xml.WriteText("creator", byline.Name, Dublin);
        foreach (var category in FeedContent.CategoriesOf(article))
            xml.WriteText("category", category);
        xml.WriteDescription(Presentation.Create(article, feed.Site).Summary);
        if (FeedBodyWriter.Write(feed, article) is { } body)
            xml.WriteText("encoded", body, Content);
        // At most one (RSS best practices). Where its length in bytes is unknown they recommend 0.
        if (FeedXmlWriter.LeadMedia(feed.Site, article) is { } lead)
            xml.WriteEmptyElement(
                "enclosure",
                null,
                ("url", lead.Address),
                ("length", lead.Size ?? 0),
                ("type", lead.Type)
            );
        FeedXmlWriter.Media(xml, feed.Site, article);
        xml.WriteEndElement();
    }
}
