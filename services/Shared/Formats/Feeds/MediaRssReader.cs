using System.Globalization;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Feeds;

/// <summary>
/// Reads the pictures, videos and sound recordings of an item from its enclosures and from Media RSS 1.5.1.
/// </summary>
internal static class MediaRssReader
{
    private static readonly XNamespace Media = "http://search.yahoo.com/mrss/";
    private static readonly XNamespace Itunes = "http://www.itunes.com/dtds/podcast-1.0.dtd";

    private static readonly string[] PictureElements = ["image", "img", "picture", "photo", "thumbnail", "thumb"];

    /// <summary>Reads the media of an item.</summary>
    /// <param name="item">The item or entry.</param>
    /// <param name="enclosures">Its enclosures.</param>
    /// <param name="document">Address of the feed, for relative addresses.</param>
    /// <param name="hasText">Whether the item has a text. If not, the description of its media is its text, as in the
    /// feeds of YouTube, and no caption.</param>
    public static ItemMedia Read(XElement item, IEnumerable<FeedEnclosure> enclosures, Uri document, bool hasText)
    {
        var text = hasText
            ? null
            : item.Element(Media + "description") ?? item.Element(Media + "group")?.Element(Media + "description");
        var found = new FoundMedia();
        var metadata = new Dictionary<XElement, Dictionary<string, XElement>>();
        foreach (var (content, address, medium) in ChooseRenditions(item, document))
        {
            var (caption, credit) = ReadCaptionAndCredit(content, item, metadata, text);
            var title = FindInheritedText(content, item, "title", metadata);
            var type = content.Attribute("type")?.Value;
            if (medium == "image")
                found.Pictures.Add(
                    new Picture
                    {
                        Address = address,
                        Caption = caption,
                        Credit = credit,
                        Alt = title,
                        Width = ReadNumber(content, "width"),
                        Height = ReadNumber(content, "height"),
                    }
                );
            else if (medium == "video")
                found.Videos.Add(
                    new Video
                    {
                        Address = address,
                        Type = type,
                        Title = title,
                        Caption = caption,
                        Poster = ResolveUrl(FindInheritedElement(content, item, "thumbnail", metadata), document),
                        Duration = ParseDuration(content.Attribute("duration")?.Value),
                        Captions = ReadCaptions(content, document),
                        Width = ReadNumber(content, "width"),
                        Height = ReadNumber(content, "height"),
                    }
                );
            else
                found.Audio.Add(
                    new AudioFile
                    {
                        Address = address,
                        Type = type,
                        Title = title,
                        Duration = ParseDuration(content.Attribute("duration")?.Value),
                        Size = new FeedEnclosure(address, type, content.Attribute("fileSize")?.Value).Size,
                    }
                );
        }
        AddEnclosures(found, enclosures, ParseDuration(item.Element(Itunes + "duration")?.Value));
        // A thumbnail is a smaller copy of another picture. It counts only if there is no other.
        if (found.Pictures.Count == 0 && FindThumbnail(item, document, metadata, text) is { } thumbnail)
            found.Pictures.Add(thumbnail);
        return found.ToItemMedia() with
        {
            Text = ReadText(text),
            Player = found.Videos.Count == 0 ? FindPlayer(item, document) : null,
        };
    }

    private static void AddEnclosures(FoundMedia found, IEnumerable<FeedEnclosure> enclosures, double? duration)
    {
        foreach (var enclosure in enclosures.Take(FeedReader.MaxLinks))
        {
            if (enclosure.Address is not { } address)
                continue;
            switch (MediaFormat.GuessMedium(enclosure.Type, address))
            {
                case "image":
                    found.Pictures.Add(new Picture { Address = address });
                    break;
                case "video":
                    found.Videos.Add(
                        new Video
                        {
                            Address = address,
                            Type = enclosure.Type,
                            Duration = duration,
                        }
                    );
                    break;
                case "audio":
                    found.Audio.Add(
                        new AudioFile
                        {
                            Address = address,
                            Type = enclosure.Type,
                            Duration = duration,
                            Size = enclosure.Size,
                        }
                    );
                    break;
                default:
                    if (MediaFormat.IsDocument(enclosure.Type, address))
                        found.Files.Add(address);
                    break;
            }
        }
    }

    private static Picture? FindThumbnail(
        XElement item,
        Uri document,
        Dictionary<XElement, Dictionary<string, XElement>> metadata,
        XElement? text
    )
    {
        var thumbnail = item.Descendants(Media + "thumbnail")
            .Take(FeedReader.MaxLinks)
            .OrderByDescending(element => ReadNumber(element, "width") ?? 0)
            .FirstOrDefault();
        if (ResolveUrl(thumbnail, document) is not { } address)
            return (FindCover(item, document) ?? FindPlainPicture(item, document)) is { } plain
                ? new Picture { Address = plain }
                : null;
        var (caption, credit) = ReadCaptionAndCredit(thumbnail!, item, metadata, text);
        return new Picture
        {
            Address = address,
            Caption = caption,
            Credit = credit,
            Width = ReadNumber(thumbnail!, "width"),
            Height = ReadNumber(thumbnail!, "height"),
        };
    }

    private static string? FindCover(XElement item, Uri document) =>
        item.Element(Itunes + "image") is { } cover
            ? WebAddress.ResolveToText(cover.Attribute("href")?.Value, FeedElements.ResolveBase(cover, document))
            : null;

    // The text is plain unless its type says otherwise (Media RSS, "media:description").
    private static string? ReadText(XElement? description) =>
        FeedElements.GetText(description) is null ? null
        : description!.Attribute("type")?.Value.Trim() == "html" ? description.Value
        : HtmlCleaner.TextToHtml(description.Value.Trim());

    // The contents of a group are renditions of one thing (Media RSS, "media:group"); one of each medium is taken.
    // Contents outside a group are different things.
    private static IEnumerable<(XElement Content, string Address, string Medium)> ChooseRenditions(
        XElement item,
        Uri document
    ) =>
        item.Descendants(Media + "content")
            .Take(FeedReader.MaxLinks)
            .Select(content =>
            {
                var address = ResolveUrl(content, document);
                var medium = content.Attribute("medium")?.Value.Trim().ToLowerInvariant();
                return (
                    Content: content,
                    Address: address!,
                    Medium: medium is "image" or "video" or "audio"
                        ? medium
                        : MediaFormat.GuessMedium(content.Attribute("type")?.Value, address)!
                );
            })
            .Where(found => found.Address is not null && found.Medium is not null && !IsAvatar(found.Address))
            .GroupBy(found =>
                (found.Content.Parent!.Name == Media + "group" ? found.Content.Parent : found.Content, found.Medium)
            )
            .Select(renditions =>
                renditions
                    .OrderByDescending(found => found.Content.Attribute("isDefault")?.Value.Trim() is "true" or "1")
                    .ThenBy(found => MediaFormat.IsStream(found.Content.Attribute("type")?.Value, found.Address))
                    .ThenByDescending(found => ReadNumber(found.Content, "width") ?? 0)
                    .ThenByDescending(found => ReadNumber(found.Content, "bitrate") ?? 0)
                    .First()
            );

    // Media RSS, "media:subTitle". Formats other than WebVTT and SubRip cannot be shown.
    private static List<CaptionTrack>? ReadCaptions(XElement content, Uri document)
    {
        var tracks = new[] { content, content.Parent! }
            .SelectMany(element => element.Elements(Media + "subTitle"))
            .Take(FeedReader.MaxLinks)
            .Where(track => CaptionParser.IsSupported(track.Attribute("type")?.Value))
            .Select(track => new CaptionTrack
            {
                Address = WebAddress.ResolveToText(
                    track.Attribute("href")?.Value,
                    FeedElements.ResolveBase(track, document)
                ),
                Language = track.Attribute("lang")?.Value,
            })
            .Where(track => track.Address is not null)
            .ToList();
        return tracks.Count == 0 ? null : tracks;
    }

    private static string? FindPlayer(XElement item, Uri document) =>
        item.Descendants()
            .Where(element =>
                element.Name == Media + "player"
                || element.Name == Media + "content"
                    && element.Attribute("type")?.Value.Trim() == "application/x-shockwave-flash"
            )
            .Take(FeedReader.MaxLinks)
            .Select(element => ResolveUrl(element, document))
            .FirstOrDefault(address => address is not null);

    // WordPress.com lists the author's portrait among the pictures of the text.
    private static bool IsAvatar(string address) =>
        address.Contains("gravatar.com/avatar/", StringComparison.OrdinalIgnoreCase);

    // Newspapers have elements of their own for it: <image>ADDRESS</image>, <thumbnail url="ADDRESS"/>, or an image
    // with a url as channels have it.
    private static string? FindPlainPicture(XElement item, Uri document) =>
        PictureElements
            .SelectMany(name => FeedElements.FindChildren(item, name).Take(1))
            .Select(element =>
                WebAddress.ResolveToText(
                    element.Attribute("url")?.Value
                        ?? element.Attribute("href")?.Value
                        ?? element.Attribute("src")?.Value
                        ?? FeedElements.GetText(FeedElements.FindChild(element, "url") ?? element),
                    FeedElements.ResolveBase(element, document)
                )
            )
            .FirstOrDefault(address => address is not null);

    private static string? ResolveUrl(XElement? element, Uri document) =>
        element is null
            ? null
            : WebAddress.ResolveToText(element.Attribute("url")?.Value, FeedElements.ResolveBase(element, document));

    // Seconds, or hours, minutes and seconds between colons as podcasts have them.
    private static double? ParseDuration(string? text)
    {
        if (text is null || text.Length > 30)
            return null;
        var seconds = 0.0;
        foreach (var part in text.Trim().Split(':'))
        {
            if (!double.TryParse(part, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
                return null;
            seconds = seconds * 60 + number;
        }
        return seconds > 0 ? seconds : null;
    }

    private static (string? Caption, string? Credit) ReadCaptionAndCredit(
        XElement content,
        XElement item,
        Dictionary<XElement, Dictionary<string, XElement>> metadata,
        XElement? itemText
    )
    {
        var description = FindInheritedElement(content, item, "description", metadata);
        var (caption, credit) = PictureCreditParser.SplitCaption(
            HtmlCleaner.ExtractText(
                (description == itemText ? null : FeedElements.GetText(description)) ?? FindText("text")
            )
        );
        return (
            caption,
            PictureCreditParser.CleanName(FindText("credit"))
                ?? credit
                ?? PictureCreditParser.CleanName(FindText("copyright"))
        );

        string? FindText(string name) => FindInheritedText(content, item, name, metadata);
    }

    private static string? FindInheritedText(
        XElement content,
        XElement item,
        string name,
        Dictionary<XElement, Dictionary<string, XElement>> metadata
    ) => FeedElements.GetText(FindInheritedElement(content, item, name, metadata));

    // Looks for metadata in the element, then in its group, then in the item (Media RSS, "optional elements").
    private static XElement? FindInheritedElement(
        XElement content,
        XElement item,
        string name,
        Dictionary<XElement, Dictionary<string, XElement>> metadata
    )
    {
        for (XElement? element = content; element is not null; element = element.Parent)
        {
            // The children of each element are indexed once. Otherwise the time would grow with the product of elements
            // and pictures, both of which the sender chooses.
            if (!metadata.TryGetValue(element, out var children))
            {
                metadata[element] = children = [];
                foreach (var child in element.Elements())
                    if (child.Name.Namespace == Media)
                        children.TryAdd(child.Name.LocalName, child);
            }
            if (children.TryGetValue(name, out var found))
                return found;
            if (element == item)
                return null;
        }
        return null;
    }

    private static int? ReadNumber(XElement element, string name) =>
        int.TryParse(element.Attribute(name)?.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    private sealed record FoundMedia
    {
        public List<Picture> Pictures { get; } = [];

        public List<Video> Videos { get; } = [];

        public List<AudioFile> Audio { get; } = [];

        public List<string> Files { get; } = [];

        // One address may occur several times: with several sizes, or as enclosure and as media:content.
        public ItemMedia ToItemMedia() =>
            new(
                [
                    .. Pictures
                        .GroupBy(picture => picture.Address)
                        .Select(copies => copies.MaxBy(picture => picture.Width ?? 0)!),
                ],
                MediaFormat.ChooseOnePerRecording(Videos.DistinctBy(video => video.Address), video =>
                    (video.Address, video.Type)
                ),
                MediaFormat.ChooseOnePerRecording(
                    Audio
                        .GroupBy(file => file.Address)
                        .Select(copies =>
                            copies.First() with
                            {
                                Size = copies.Max(file => file.Size),
                                Duration = copies.Max(file => file.Duration),
                            }
                        ),
                    file => (file.Address, file.Type)
                )
            )
            {
                Files = [.. Files.Distinct()],
            };
    }
}
