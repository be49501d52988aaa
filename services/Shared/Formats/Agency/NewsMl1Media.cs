using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>Reads the pictures, videos and sounds of NewsML 1. Their sizes and captions are components too.</summary>
internal static class NewsMl1Media
{
    /// <summary>The picture of a component, in its largest size.</summary>
    public static Picture? ReadPicture(XElement component)
    {
        var (best, address) = FindLargest(component);
        if (address is null)
            return null;
        var (caption, credit) = PictureCreditParser.SplitCaption(FindCaption(component));
        return new Picture
        {
            Address = address,
            Caption = caption,
            Credit = PictureCreditParser.CleanName(
                NewsMl1Component.FindLine(component, "CreditLine") ?? NewsMl1Component.FindLine(component, "ByLine")
            ) ?? credit,
            Width = ReadSize(best, "Width"),
            Height = ReadSize(best, "Height"),
        };
    }

    /// <summary>The picture that some agencies put into the component of a text.</summary>
    public static Picture? ReadPictureOfText(XElement component) =>
        XmlElements
            .FindChildren(component, "ContentItem")
            .FirstOrDefault(content => NewsMl1Component.FindContentKind(content) == NewsMl1Kind.Picture)
            is { } content
        && WebAddress.ResolveToText(XmlElements.GetAttribute(content, "Href")) is { } address
            ? new Picture
            {
                Address = address,
                Caption = XmlElements
                    .FindDescendants(content, "Property")
                    .Where(property => NewsMl1Component.GetFormalName(property)?.ToLowerInvariant() == "caption")
                    .Select(property =>
                        XmlElements.GetAttribute(property, "Value") ?? XmlElements.GetAttribute(property, "value")
                    )
                    .FirstOrDefault(),
            }
            : null;

    /// <summary>The video of a component, in its largest size.</summary>
    public static Video? ReadVideo(XElement component) =>
        FindLargest(component) is { Address: { } address, Content: var best }
            ? new Video
            {
                Address = address,
                Type = NewsMl1Component.GetFormalName(XmlElements.FindChild(best, "MimeType")),
                Title = NewsMl1Component.FindLine(component, "HeadLine"),
                Caption = FindCaption(component),
                Width = ReadSize(best, "Width"),
                Height = ReadSize(best, "Height"),
            }
            : null;

    /// <summary>The sound of a component.</summary>
    public static AudioFile? ReadAudio(XElement component) =>
        FindLargest(component) is { Address: { } address, Content: var best }
            ? new AudioFile
            {
                Address = address,
                Type = NewsMl1Component.GetFormalName(XmlElements.FindChild(best, "MimeType")),
                Title = NewsMl1Component.FindLine(component, "HeadLine"),
            }
            : null;

    private static (XElement? Content, string? Address) FindLargest(XElement component) =>
        XmlElements
            .FindChildren(component, "ContentItem")
            .Select(content =>
                (Content: content, Address: WebAddress.ResolveToText(XmlElements.GetAttribute(content, "Href")))
            )
            .Where(entry => entry.Address is not null)
            .OrderByDescending(entry => ReadSize(entry.Content, "Width") ?? 0)
            .FirstOrDefault();

    // The caption is a component of its own beside the picture, or a news line.
    private static string? FindCaption(XElement component) =>
        component
            .AncestorsAndSelf()
            .TakeWhile(above => above.Name.LocalName == "NewsComponent")
            .Take(2)
            .SelectMany(above => XmlElements.FindDescendants(above, "NewsComponent"))
            .Where(other => NewsMl1Component.GetRole(other) is "caption" or "legend")
            .Select(NewsMl1Component.ReadText)
            .Where(text => text.Ok)
            .Select(text => HtmlCleaner.ExtractText(text.Value!.Body))
            .FirstOrDefault(text => text is not null)
        ?? XmlElements
            .FindDescendants(component, "NewsLine")
            .Where(line =>
                NewsMl1Component.GetFormalName(XmlElements.FindChild(line, "NewsLineType"))?.ToLowerInvariant()
                    is "caption"
                        or "legend"
            )
            .Select(line => XmlElements.GetText(XmlElements.FindChild(line, "NewsLineText")))
            .FirstOrDefault()
        ?? XmlElements.GetText(XmlElements.FindDescendant(component, "DataContent"))
        ?? NewsMl1Component.FindLine(component, "HeadLine");

    private static int? ReadSize(XElement? content, string name) =>
        XmlElements
            .FindDescendants(XmlElements.FindChild(content, "Characteristics"), "Property")
            .Where(property =>
                string.Equals(NewsMl1Component.GetFormalName(property), name, StringComparison.OrdinalIgnoreCase)
            )
            .Select(property => XmlElements.GetNumber(property, "Value"))
            .FirstOrDefault();
}
