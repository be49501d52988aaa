using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>Reads the pictures, videos and sounds of NewsML-G2 and finds the texts that they belong to.</summary>
internal static class NewsMlG2Media
{
    // Most groups that a text is looked for in.
    private const int MaxGroups = 20;

    /// <summary>
    /// The drafts of a document's texts, with the pictures and videos that are items of their own. They belong to the
    /// texts that link to them or share a group with them. A single text gets them all. Without any text, each picture
    /// and video is an article. <paramref name="reasons"/> gets a sentence about those that belong to no text.
    /// </summary>
    public static IReadOnlyList<ArticleDraft> AttachToTexts(
        IReadOnlyList<NewsMlG2Item> items,
        XElement root,
        List<string> reasons
    )
    {
        var texts = items.Where(item => !NewsMlG2Metadata.IsMedium(item.Element)).ToList();
        if (texts.Count == 0)
            return [.. items.Select(item => item.Draft)];
        var visuals = items
            .Where(item => NewsMlG2Metadata.IsMedium(item.Element))
            .Select(item => new Visual(item.Draft, new(() => ReadMedium(item.Element))))
            .ToList();
        if (texts.Count == 1)
            return [AddVisuals(texts[0].Draft, visuals)];
        var groups = FindGroups(root);
        var drafts = texts.ConvertAll(text => AddVisuals(text.Draft, [.. FindOwnVisuals(text, visuals, groups)]));
        var unused = visuals.Where(visual => !visual.Content.IsValueCreated).ToList();
        if (unused.Count > 0)
            reasons.Add(
                $"Pictures, videos and sounds that belong to no text: {unused.Count}, such as "
                    + $"“{PlainText.Truncate(unused[0].Guid, 100)}”. They are left out; "
                    + "list each with its text in a group of a packageItem, or send it alone."
            );
        return drafts;
    }

    /// <summary>Makes an article of a picture or video that came without a text.</summary>
    public static Result<ArticleDraft> ReadItem(XElement item, ArticleDraft draft)
    {
        var (picture, video, audio) = ReadMedium(item);
        if (picture is null && video is null && audio is null)
            return new Problem(
                "The item's contentSet names nothing that can be shown or played: "
                    + "give a remoteContent with an http(s) href and its contenttype."
            );
        return AgencyText.WithCaptionAsBody(
            draft with
            {
                Pictures = picture is null ? [] : [picture],
                Videos = video is null ? [] : [video],
                Audio = audio is null ? [] : [audio],
            },
            draft.Standfirst ?? picture?.Caption ?? video?.Caption
        );
    }

    /// <summary>The picture that an item holds, in its widest size.</summary>
    public static Picture? ReadPicture(XElement item)
    {
        var contentMeta = XmlElements.FindChild(item, "contentMeta");
        var rendition = FindWidestRendition(item, "image/", NewsMlG2Metadata.IsMedium(item));
        if (rendition is null)
            return null;
        var (caption, credit) = PictureCreditParser.SplitCaption(
            NewsMlG2Metadata.FindTextByRole(contentMeta, "description", "caption")
                ?? XmlElements.GetText(XmlElements.FindChild(contentMeta, "headline"))
        );
        return new Picture
        {
            Address = XmlElements.GetAttribute(rendition, "href"),
            Caption = caption,
            Credit = PictureCreditParser.CleanName(
                XmlElements.GetText(XmlElements.FindChild(contentMeta, "creditline"))
            )
                ?? PictureCreditParser.CleanName(NewsMlG2Metadata.ReadBylines(contentMeta).FirstOrDefault())
                ?? credit,
            Width = XmlElements.GetNumber(rendition, "width"),
            Height = XmlElements.GetNumber(rendition, "height"),
        };
    }

    /// <summary>The pictures that a text links to in its metadata.</summary>
    public static IEnumerable<Picture> ReadLinkedPictures(XElement? itemMeta) =>
        XmlElements
            .FindChildren(itemMeta, "link")
            .Where(link =>
                XmlElements.GetAttribute(link, "contenttype")?.StartsWith("image/", StringComparison.OrdinalIgnoreCase)
                    == true
                && WebAddress.ResolveToText(XmlElements.GetAttribute(link, "href")) is not null
            )
            .Select(link => new Picture
            {
                Address = XmlElements.GetAttribute(link, "href"),
                Caption = XmlElements.GetText(XmlElements.FindChild(link, "title")),
            });

    private static ItemMedium ReadMedium(XElement item) =>
        NewsMlG2Metadata.IsClass(item, "video") ? new(null, ReadVideo(item), null)
        : NewsMlG2Metadata.IsClass(item, "audio") ? new(null, null, ReadAudio(item))
        : new(ReadPicture(item), null, null);

    private static AudioFile? ReadAudio(XElement item) =>
        FindWidestRendition(item, "audio/", true) is { } rendition
            ? new AudioFile
            {
                Address = XmlElements.GetAttribute(rendition, "href")!,
                Type = XmlElements.GetAttribute(rendition, "contenttype"),
                Title = NewsMlG2Metadata.FindMainHeadline(XmlElements.FindChild(item, "contentMeta")),
            }
            : null;

    private static Video? ReadVideo(XElement item)
    {
        var contentMeta = XmlElements.FindChild(item, "contentMeta");
        return FindWidestRendition(item, "video/", true) is not { } rendition
            ? null
            : new Video
            {
                Address = XmlElements.GetAttribute(rendition, "href")!,
                Type = XmlElements.GetAttribute(rendition, "contenttype"),
                Title = NewsMlG2Metadata.FindMainHeadline(contentMeta),
                Caption = NewsMlG2Metadata.FindTextByRole(contentMeta, "description", "caption"),
                Poster = XmlElements.GetAttribute(
                    XmlElements
                        .FindDescendants(item, "icon")
                        .Append(FindWidestRendition(item, "image/", false))
                        .FirstOrDefault(icon =>
                            WebAddress.ResolveToText(XmlElements.GetAttribute(icon, "href")) is not null
                        ),
                    "href"
                ),
                Captions = ReadCaptions(item),
                Width = XmlElements.GetNumber(rendition, "width"),
                Height = XmlElements.GetNumber(rendition, "height"),
            };
    }

    private static List<CaptionTrack>? ReadCaptions(XElement item)
    {
        var tracks = XmlElements
            .FindDescendants(XmlElements.FindChild(item, "contentSet"), "remoteContent")
            .Where(remote => CaptionParser.IsSupported(XmlElements.GetAttribute(remote, "contenttype")))
            .Select(remote => new CaptionTrack
            {
                Address = XmlElements.GetAttribute(remote, "href"),
                Language = XmlElements.GetAttribute(remote, "language"),
            })
            .ToList();
        return tracks.Count == 0 ? null : tracks;
    }

    // The widest rendition with a usable address and a media type. includeUntyped says whether one without a type
    // counts.
    private static XElement? FindWidestRendition(XElement item, string type, bool includeUntyped) =>
        XmlElements
            .FindDescendants(XmlElements.FindChild(item, "contentSet"), "remoteContent")
            .Where(remote =>
                WebAddress.ResolveToText(XmlElements.GetAttribute(remote, "href")) is not null
                && (
                    XmlElements
                        .GetAttribute(remote, "contenttype")
                        ?.StartsWith(type, StringComparison.OrdinalIgnoreCase)
                    ?? includeUntyped
                )
            )
            .MaxBy(remote => XmlElements.GetNumber(remote, "width") ?? 0);

    private static List<HashSet<string>> FindGroups(XElement root) =>
        XmlElements
            .FindDescendants(root, "group")
            .Select(group => ReadReferences(XmlElements.FindChildren(group, "itemRef")))
            .Where(group => group.Count > 1)
            .Take(FeedReader.MaxItems)
            .ToList();

    private static IEnumerable<Visual> FindOwnVisuals(
        NewsMlG2Item text,
        List<Visual> visuals,
        List<HashSet<string>> groups
    )
    {
        var ownGroups = groups.Where(group => group.Contains(text.Draft.Guid!)).Take(MaxGroups).ToList();
        var linkedIds = ReadReferences(text.Element.Descendants());
        return visuals.Where(visual =>
            linkedIds.Contains(visual.Guid) || ownGroups.Exists(group => group.Contains(visual.Guid))
        );
    }

    private static HashSet<string> ReadReferences(IEnumerable<XElement> elements) =>
        elements.Select(element => XmlElements.GetAttribute(element, "residref")).OfType<string>().ToHashSet();

    private static ArticleDraft AddVisuals(ArticleDraft text, List<Visual> visuals)
    {
        var contents = visuals.Select(visual => visual.Content.Value).ToList();
        // The article shows its pictures, so it waits for their embargoes too.
        return visuals.Aggregate(text, (draft, visual) => draft.AddReleaseAround(visual.Draft)) with
        {
            Pictures = [.. text.Pictures, .. contents.Select(content => content.Picture).OfType<Picture>()],
            Videos = [.. text.Videos, .. contents.Select(content => content.Video).OfType<Video>()],
            Audio = [.. text.Audio, .. contents.Select(content => content.Audio).OfType<AudioFile>()],
        };
    }

    // Most pictures of a large document belong to no text, so each is read only when a text wants it.
    private sealed record Visual(ArticleDraft Draft, Lazy<ItemMedium> Content)
    {
        public string Guid => Draft.Guid!;
    }

    private sealed record ItemMedium(Picture? Picture, Video? Video, AudioFile? Audio);
}
