using System.Xml;
using Broadsheet.Site.Settings;

namespace Broadsheet.Rendering.Syndication.Tv;

/// <summary>
/// Videos as RSS 2.0 with Media RSS (rssboard.org/media-rss, and rokudev/feed-specifications), for TV sets other than
/// Roku: one item for each video.
/// </summary>
internal static class MrssWriter
{
    /// <summary>Writes a page; <paramref name="self"/> and <paramref name="next"/> are absolute addresses.</summary>
    public static byte[] Write(
        BroadcastScope scope,
        IEnumerable<ChannelOptions> channels,
        IReadOnlyList<TvVideo> videos,
        string self,
        string? next
    ) =>
        XmlDocumentWriter.Write(xml =>
        {
            xml.WriteStartElement("rss");
            xml.WriteAttributeString("version", "2.0");
            xml.WriteAttributeString("xmlns", "atom", null, XmlDocumentWriter.AtomNamespace);
            xml.WriteAttributeString("xmlns", "media", null, XmlDocumentWriter.MediaNamespace);
            xml.WriteStartElement("channel");
            xml.WriteText("title", scope.Name);
            xml.WriteText("link", scope.HomeUrl);
            xml.WriteText("description", scope.Name);
            xml.WriteText("language", scope.Language);
            xml.WriteEmptyElement(
                "link",
                XmlDocumentWriter.AtomNamespace,
                ("rel", "self"),
                ("type", "application/rss+xml"),
                ("href", self)
            );
            if (next is not null)
                xml.WriteEmptyElement(
                    "link",
                    XmlDocumentWriter.AtomNamespace,
                    ("rel", "next"),
                    ("type", "application/rss+xml"),
                    ("href", next)
                );
            if (videos.Count > 0)
                xml.WriteText("lastBuildDate", videos.Max(video => video.Article.Updated).ToRfc822());
            foreach (var channel in channels)
                WriteChannel(xml, scope, channel);
            foreach (var video in videos)
                Item(xml, scope, video);
        });

    // Media RSS marks a continuous stream as nonstop, and puts alternatives into a group.
    private static void WriteChannel(XmlWriter xml, BroadcastScope scope, ChannelOptions channel)
    {
        xml.WriteStartElement("item");
        xml.WriteTitle(channel.Name);
        xml.WriteText("link", scope.GetUrl(channel.GetPath(scope.Site)));
        xml.WriteStartElement("guid");
        xml.WriteAttributeString("isPermaLink", "false");
        xml.WriteString("live-" + channel.Id);
        xml.WriteEndElement();
        xml.WriteDescription(channel.Description ?? channel.Name);
        xml.WriteEmptyElement("thumbnail", XmlDocumentWriter.MediaNamespace, ("url", scope.DefaultPoster));
        xml.WriteStartElement("group", XmlDocumentWriter.MediaNamespace);
        foreach (var (index, stream) in channel.Streams.Index())
        {
            FeedXmlWriter.Start(xml, scope.Move(stream), "video", "application/x-mpegURL", null, null, null);
            xml.WriteAttribute("expression", "nonstop");
            xml.WriteAttribute("isDefault", XmlConvert.ToString(index == 0));
            xml.WriteAttribute("lang", channel.Language ?? scope.Site.Language);
            xml.WriteEndElement();
        }
        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private static void Item(XmlWriter xml, BroadcastScope scope, TvVideo video)
    {
        xml.WriteStartElement("item");
        xml.WriteTitle(video.Title);
        xml.WriteText("link", scope.GetUrl(video.Article.Path!));
        xml.WriteStartElement("guid");
        xml.WriteAttributeString("isPermaLink", "false");
        xml.WriteString(video.Id);
        xml.WriteEndElement();
        xml.WriteText("pubDate", video.Article.FirstPublished.ToRfc822());
        xml.WriteDescription(video.LongDescription ?? video.ShortDescription);
        xml.WriteText("title", video.Title, XmlDocumentWriter.MediaNamespace);
        // At most 200 characters.
        xml.WriteText("description", video.ShortDescription, XmlDocumentWriter.MediaNamespace);
        xml.WriteEmptyElement("thumbnail", XmlDocumentWriter.MediaNamespace, ("url", video.Poster));
        FeedXmlWriter.Start(
            xml,
            video.Address,
            "video",
            MediaTypes.FindForVideo(video.Video),
            video.Video.Width,
            video.Video.Height,
            video.Video.Duration
        );
        if (!video.IsAdaptive)
            xml.WriteAttribute("bitrate", video.Bitrate);
        xml.WriteAttribute("lang", video.Article.Language);
        FeedXmlWriter.Captions(xml, scope.GetUrl, video.Captions);
        xml.WriteEndElement();
        foreach (var name in video.Article.Section)
            xml.WriteText("category", name, XmlDocumentWriter.MediaNamespace);
        if (video.Tags.Any())
            xml.WriteText("keywords", string.Join(", ", video.Tags), XmlDocumentWriter.MediaNamespace);
        xml.WriteEndElement();
    }
}
