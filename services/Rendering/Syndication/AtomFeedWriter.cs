using System.Xml;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Syndication;

/// <summary>Atom 1.0 (RFC 4287). Pages are linked as in RFC 5005; Media RSS describes pictures and videos.</summary>
internal static class AtomFeedWriter
{
    // RFC 6721.
    private const string Tombstones = "http://purl.org/atompub/tombstones/1.0";

    public static byte[] Write(FeedContent feed) =>
        XmlDocumentWriter.Write(xml =>
        {
            xml.WriteStartElement("feed", XmlDocumentWriter.AtomNamespace);
            xml.WriteAttributeString("xmlns", "media", null, XmlDocumentWriter.MediaNamespace);
            xml.WriteAttributeString("xmlns", "at", null, Tombstones);
            Language(xml, feed.Language);
            xml.WriteText(
                "id",
                feed.Site.GetAddresses().GetId(FeedFormat.Atom.PathFor(feed.Path)),
                XmlDocumentWriter.AtomNamespace
            );
            xml.WriteText("title", feed.Title, XmlDocumentWriter.AtomNamespace);
            xml.WriteText("updated", feed.Updated.ToRfc3339(), XmlDocumentWriter.AtomNamespace);
            xml.WriteEmptyElement(
                "link",
                XmlDocumentWriter.AtomNamespace,
                ("rel", "alternate"),
                ("type", "text/html"),
                ("href", feed.Site.AddressOf(feed.Path))
            );
            FeedXmlWriter.PageLinks(xml, feed, FeedFormat.Atom);
            Author(xml, feed.Site.Name);
            xml.WriteText("generator", "Broadsheet", XmlDocumentWriter.AtomNamespace);
            xml.WriteText(
                "icon",
                feed.Site.AddressOf(PublicationProfile.For(feed.Site).Icons.Small.Path),
                XmlDocumentWriter.AtomNamespace
            );
            foreach (var article in feed.Withdrawn)
                xml.WriteEmptyElement(
                    "deleted-entry",
                    Tombstones,
                    ("ref", feed.IdOf(article)),
                    ("when", article.Updated.ToRfc3339())
                );
            foreach (var article in feed.Articles)
                Entry(xml, feed, article);
        });

    private static void Entry(XmlWriter xml, FeedContent feed, Article article)
    {
        xml.WriteStartElement("entry", XmlDocumentWriter.AtomNamespace);
        Language(xml, article.Language);
        xml.WriteText("id", feed.IdOf(article), XmlDocumentWriter.AtomNamespace);
        xml.WriteText(
            "title",
            Presentation.Create(article, feed.Site).LabelledHeadline,
            XmlDocumentWriter.AtomNamespace
        );
        xml.WriteEmptyElement(
            "link",
            XmlDocumentWriter.AtomNamespace,
            ("rel", "alternate"),
            ("type", "text/html"),
            ("href", feed.Site.AddressOf(article.Path!))
        );
        if (FeedXmlWriter.LeadMedia(feed.Site, article) is { } lead)
            xml.WriteEmptyElement(
                "link",
                XmlDocumentWriter.AtomNamespace,
                ("rel", "enclosure"),
                ("type", lead.Type),
                ("href", lead.Address)
            );
        xml.WriteText("published", article.FirstPublished.ToRfc3339(), XmlDocumentWriter.AtomNamespace);
        xml.WriteText("updated", feed.GetLastChange(article).ToRfc3339(), XmlDocumentWriter.AtomNamespace);
        // An entry without an author would inherit the feed's (section 4.1.2), which is the site.
        foreach (
            var name in article.Bylines.Count > 0
                ? article.Bylines.Select(byline => byline.Name)
                : [article.Source.Name]
        )
            Author(xml, name);
        foreach (var category in FeedContent.CategoriesOf(article))
            xml.WriteEmptyElement("category", XmlDocumentWriter.AtomNamespace, ("term", category));
        xml.WriteText("rights", article.Source.Rights, XmlDocumentWriter.AtomNamespace);
        xml.WriteText("summary", Presentation.Create(article, feed.Site).Summary, XmlDocumentWriter.AtomNamespace);
        if (FeedBodyWriter.Write(feed, article) is { } body)
        {
            xml.WriteStartElement("content", XmlDocumentWriter.AtomNamespace);
            xml.WriteAttributeString("type", "html");
            xml.WriteString(XmlDocumentWriter.RemoveInvalid(body));
            xml.WriteEndElement();
        }
        FeedXmlWriter.Media(xml, feed.Site, article);
        xml.WriteEndElement();
    }

    private static void Language(XmlWriter xml, string language) =>
        xml.WriteAttributeString("xml", "lang", null, XmlDocumentWriter.RemoveInvalid(language));

    private static void Author(XmlWriter xml, string name)
    {
        xml.WriteStartElement("author", XmlDocumentWriter.AtomNamespace);
        xml.WriteText("name", name, XmlDocumentWriter.AtomNamespace);
        xml.WriteEndElement();
    }
}
