using System.Globalization;
using System.Xml;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// NewsML-G2 2.28 (iptc.org/standards/newsml-g2): a news message with an item for each text, picture and video. Texts
/// link to their pictures and videos by the items' ids.
/// </summary>
internal static class NewsMlWriter
{
    private const string Namespace = "http://iptc.org/std/nar/2006-10-01/";
    private const string Catalogue = "http://www.iptc.org/std/catalog/catalog.IPTC-G2-Standards_36.xml";

    /// <summary>Writes a page of a list.</summary>
    public static byte[] Write(FeedContent feed) =>
        XmlDocumentWriter.Write(xml =>
        {
            xml.WriteStartElement("newsMessage", Namespace);
            xml.WriteStartElement("header", Namespace);
            // The time of the newest change, so that the same articles give the same document.
            Text(xml, "sent", feed.Updated.ToRfc3339Milliseconds());
            xml.WriteEmptyElement("catalogRef", Namespace, ("href", Catalogue));
            Text(xml, "sender", new Uri(feed.Site.Address).Host);
            xml.WriteEndElement();
            xml.WriteStartElement("itemSet", Namespace);
            foreach (var article in feed.Articles)
            {
                var media = ListMedia(feed, article);
                Item(xml, feed, article, media);
                foreach (var medium in media)
                    Medium(xml, feed, article, medium);
            }
        });

    private sealed record MediumItem(string Guid, string Class, PictureFile File, string? Title, string? Caption)
    {
        public string? Credit { get; init; }

        public string? Poster { get; init; }

        public IReadOnlyList<CaptionFile> Captions { get; init; } = [];
    }

    private static List<MediumItem> ListMedia(FeedContent feed, Article article) =>
        [
            .. article
                .Pictures.Where(picture => !PictureView.IsInText(picture, article))
                .Select(picture =>
                    PictureUrls.Find(feed.Site, picture) is { } file
                        ? new MediumItem("", "picture", file, null, picture.Caption) { Credit = picture.Credit }
                        : null
                )
                .Concat(
                    article.Videos.Select(
                        (video, place) =>
                            SafeUrl.RequireHttp(video.Address) is { } address
                                ? new MediumItem(
                                    "",
                                    "video",
                                    new PictureFile(
                                        address,
                                        MediaTypes.FindForVideo(video) ?? "video/mp4",
                                        video.Width,
                                        video.Height
                                    ),
                                    video.Title,
                                    video.Caption
                                )
                                {
                                    Poster = SafeUrl.RequireHttp(video.Poster),
                                    Captions = CaptionFile.List(article, place),
                                }
                                : null
                    )
                )
                .OfType<MediumItem>()
                .Select((medium, number) => medium with { Guid = $"{feed.IdOf(article)}#{medium.Class}-{number + 1}" }),
        ];

    private static void Item(XmlWriter xml, FeedContent feed, Article article, List<MediumItem> media)
    {
        var isWhole = feed.Syndication.MayCarryWhole(article.Source.Name);
        StartItem(xml, feed, article, feed.IdOf(article), "text");
        if (Presentation.Create(article, feed.Site).Retraction is { } retraction)
        {
            Text(xml, "edNote", retraction);
            xml.WriteEmptyElement("signal", Namespace, ("qcode", "sig:correction"));
        }
        foreach (var medium in media)
            xml.WriteEmptyElement("link", Namespace, ("rel", "irel:seeAlso"), ("residref", medium.Guid));
        xml.WriteEndElement();
        xml.WriteStartElement("contentMeta", Namespace);
        if (article.Urgency is { } urgency)
            Text(xml, "urgency", urgency.ToString(CultureInfo.InvariantCulture));
        Named(xml, "infoSource", article.Source.Name);
        foreach (var byline in article.Bylines)
            Named(xml, "creator", byline.Name);
        xml.WriteEmptyElement("language", Namespace, ("tag", article.Language));
        if (article.Kind is { } kind)
            Named(xml, "genre", kind.ToString());
        foreach (var topic in article.Topics)
            Named(xml, "subject", topic);
        Text(xml, "dateline", article.Dateline);
        Text(xml, "headline", Presentation.Create(article, feed.Site).LabelledHeadline);
        WithRole(xml, "description", "drol:summary", isWhole ? article.Standfirst : FeedContent.SummaryOf(article));
        xml.WriteEndElement();
        if (isWhole && FeedBodyWriter.WriteText(feed.Site, article, keepsCharts: true) is { Length: > 0 } body)
        {
            xml.WriteStartElement("contentSet", Namespace);
            xml.WriteStartElement("inlineData", Namespace);
            xml.WriteAttributeString("contenttype", "text/html");
            xml.WriteString(XmlDocumentWriter.RemoveInvalid(body));
            xml.WriteEndElement();
            xml.WriteEndElement();
        }
        xml.WriteEndElement();
    }

    private static void Medium(XmlWriter xml, FeedContent feed, Article article, MediumItem medium)
    {
        StartItem(xml, feed, article, medium.Guid, medium.Class);
        xml.WriteEndElement();
        xml.WriteStartElement("contentMeta", Namespace);
        if (medium.Poster is { } poster)
            xml.WriteEmptyElement("icon", Namespace, ("href", poster));
        Text(xml, "headline", medium.Title);
        WithRole(xml, "description", "drol:caption", medium.Caption);
        Text(xml, "creditline", medium.Credit);
        xml.WriteEndElement();
        xml.WriteStartElement("contentSet", Namespace);
        xml.WriteEmptyElement(
            "remoteContent",
            Namespace,
            ("href", medium.File.Address),
            ("contenttype", medium.File.Type),
            ("width", medium.File.Width),
            ("height", medium.File.Height)
        );
        foreach (var file in medium.Captions)
            xml.WriteEmptyElement(
                "remoteContent",
                Namespace,
                ("href", feed.Site.AddressOf(file.Path)),
                ("contenttype", CaptionFile.MediaType),
                ("language", file.Language)
            );
        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    // Leaves the item's metadata open.
    private static void StartItem(XmlWriter xml, FeedContent feed, Article article, string guid, string itemClass)
    {
        xml.WriteStartElement("newsItem", Namespace);
        xml.WriteAttribute("guid", guid);
        xml.WriteAttribute("version", Math.Max(1, article.Version));
        xml.WriteAttribute("standard", "NewsML-G2");
        xml.WriteAttribute("standardversion", "2.28");
        xml.WriteAttribute("conformance", "power");
        xml.WriteAttributeString("xml", "lang", null, XmlDocumentWriter.RemoveInvalid(article.Language));
        xml.WriteEmptyElement("catalogRef", Namespace, ("href", Catalogue));
        if (!string.IsNullOrWhiteSpace(article.Source.Rights))
        {
            xml.WriteStartElement("rightsInfo", Namespace);
            Text(xml, "copyrightNotice", article.Source.Rights);
            xml.WriteEndElement();
        }
        xml.WriteStartElement("itemMeta", Namespace);
        xml.WriteEmptyElement("itemClass", Namespace, ("qcode", "ninat:" + itemClass));
        Named(xml, "provider", feed.Site.Name);
        Text(xml, "versionCreated", article.Updated.ToRfc3339Milliseconds());
        Text(xml, "firstCreated", article.FirstPublished.ToRfc3339Milliseconds());
        xml.WriteEmptyElement("pubStatus", Namespace, ("qcode", "stat:usable"));
    }

    private static void Text(XmlWriter xml, string name, string? text) => xml.WriteText(name, text, Namespace);

    private static void Named(XmlWriter xml, string element, string name)
    {
        if (string.IsNullOrWhiteSpace(XmlDocumentWriter.RemoveInvalid(name)))
            return;
        xml.WriteStartElement(element, Namespace);
        xml.WriteAttribute("literal", name);
        Text(xml, "name", name);
        xml.WriteEndElement();
    }

    private static void WithRole(XmlWriter xml, string element, string role, string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return;
        xml.WriteStartElement(element, Namespace);
        xml.WriteAttribute("role", role);
        xml.WriteString(XmlDocumentWriter.RemoveInvalid(text));
        xml.WriteEndElement();
    }
}
