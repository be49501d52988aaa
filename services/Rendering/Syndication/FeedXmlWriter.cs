using System.Xml;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// Common elements of RSS and Atom: links between pages, and media as Media RSS 1.5 (rssboard.org/media-rss).
/// </summary>
internal static class FeedXmlWriter
{
    // Limits the size of an item.
    private const int MostMedia = 20;

    /// <summary>Links to the feed itself, to the hub, and to other pages (RFC 5005, section 3).</summary>
    public static void PageLinks(XmlWriter xml, FeedContent feed, FeedFormat format)
    {
        Link("self", feed.PageNumber);
        xml.WriteEmptyElement("link", XmlDocumentWriter.AtomNamespace, ("rel", "hub"), ("href", feed.Hub));
        if (feed.PageNumber > 1 || feed.HasMore)
            Link("first", 1);
        if (feed.PageNumber > 1)
            Link("previous", feed.PageNumber - 1);
        if (feed.HasMore)
            Link("next", feed.PageNumber + 1);

        void Link(string relation, int number) =>
            xml.WriteEmptyElement(
                "link",
                XmlDocumentWriter.AtomNamespace,
                ("rel", relation),
                ("type", format.MediaType),
                ("href", feed.AddressOf(format, number))
            );
    }

    /// <summary>
    /// The media file that represents an article: its first video, else its first recording, else its first picture.
    /// The size is in bytes, where known.
    /// </summary>
    public static (string Address, string Type, long? Size)? LeadMedia(SiteOptions site, Article article)
    {
        foreach (var video in article.Videos)
            if (SafeUrl.RequireHttp(video.Address) is { } address && MediaTypes.FindForVideo(video) is { } type)
                return (address, type, video.Size);
        foreach (var audio in article.Audio)
            if (SafeUrl.RequireHttp(audio.Address) is { } address && MediaTypes.FindForAudio(audio) is { } type)
                return (address, type, audio.Size);
        foreach (var picture in article.Pictures)
            if (PictureUrls.Find(site, picture) is { } image)
                return (image.Address, image.Type, null);
        return null;
    }

    /// <summary>Writes videos, sound recordings and pictures of an article.</summary>
    public static void Media(XmlWriter xml, SiteOptions site, Article article)
    {
        var left = MostMedia;
        foreach (var (place, video) in article.Videos.Index())
        {
            if (SafeUrl.RequireHttp(video.Address) is not { } address || left-- == 0)
                continue;
            Start(xml, address, "video", MediaTypes.FindForVideo(video), video.Width, video.Height, video.Duration);
            xml.WriteText("title", video.Title, XmlDocumentWriter.MediaNamespace);
            xml.WriteText("description", video.Caption, XmlDocumentWriter.MediaNamespace);
            if (PictureUrls.FindPoster(site, article, video) is { } still)
                xml.WriteEmptyElement("thumbnail", XmlDocumentWriter.MediaNamespace, ("url", still));
            Captions(xml, site.AddressOf, CaptionFile.List(article, place));
            xml.WriteEndElement();
        }
        foreach (var audio in article.Audio)
        {
            if (SafeUrl.RequireHttp(audio.Address) is not { } address || left-- <= 0)
                continue;
            Start(xml, address, "audio", MediaTypes.FindForAudio(audio), null, null, audio.Duration);
            xml.WriteText("title", audio.Title, XmlDocumentWriter.MediaNamespace);
            xml.WriteEndElement();
        }
        foreach (var picture in article.Pictures)
        {
            if (PictureUrls.Find(site, picture) is not { } image || left-- <= 0)
                continue;
            Start(xml, image.Address, "image", image.Type, image.Width, image.Height, null);
            xml.WriteText("description", picture.Caption ?? picture.Alt, XmlDocumentWriter.MediaNamespace);
            xml.WriteText("credit", picture.Credit, XmlDocumentWriter.MediaNamespace);
            xml.WriteEndElement();
        }
    }

    /// <summary>Writes captions into a <c>media:content</c> element.</summary>
    public static void Captions(XmlWriter xml, Func<string, string> toUrl, IEnumerable<CaptionFile> files)
    {
        foreach (var file in files)
            xml.WriteEmptyElement(
                "subTitle",
                XmlDocumentWriter.MediaNamespace,
                ("type", CaptionFile.MediaType),
                ("lang", file.Language),
                ("href", toUrl(file.Path))
            );
    }

    /// <summary>Opens a <c>media:content</c> element; the duration is in seconds.</summary>
    public static void Start(
        XmlWriter xml,
        string address,
        string medium,
        string? type,
        int? width,
        int? height,
        double? duration
    )
    {
        xml.WriteStartElement("content", XmlDocumentWriter.MediaNamespace);
        xml.WriteAttribute("url", address);
        xml.WriteAttribute("type", type);
        xml.WriteAttribute("medium", medium);
        xml.WriteAttribute("duration", duration is { } seconds ? (int)Math.Ceiling(seconds) : null);
        xml.WriteAttribute("width", width);
        xml.WriteAttribute("height", height);
    }
}
