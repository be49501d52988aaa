using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads NewsML-G2 as Infomaker's Writer (now Naviga) saves it for Scandinavian papers. The text is in <c>idf</c>:
/// elements whose <c>type</c> says what they are, and objects such as pictures. Authors, sections and topics are links
/// in <c>itemMeta</c>.
/// </summary>
internal static class IdfReader
{
    /// <summary>The text with its headline, standfirst, pictures and links; null if there is no <c>idf</c>.</summary>
    public static ArticleDraft? Read(XElement item)
    {
        if (XmlElements.FindDescendant(XmlElements.FindChild(item, "contentSet"), "idf") is not { } idf)
            return null;
        var parts = XmlElements.FindOutermost(idf, name => name is "element" or "object").ToList();
        var links = XmlElements
            .FindChildren(XmlElements.FindChild(XmlElements.FindChild(item, "itemMeta"), "links"), "link")
            .ToList();
        return new ArticleDraft
        {
            Headline = ReadText(parts, "headline"),
            Standfirst = ReadText(parts, "preamble") ?? ReadText(parts, "leadin"),
            Dateline = ReadText(parts, "dateline"),
            Body = string.Concat(parts.Select(WritePart)) is { Length: > 0 } body ? body : null,
            Bylines = ReadTitles(links, "author"),
            Section = [.. ReadTitles(links, "section").Take(1)],
            Topics = ReadTitles(links, "subject"),
            Pictures = [.. parts.Select(ReadPicture).OfType<Picture>()],
        };
    }

    /// <summary>The time from which the article may be shown; null if the item gives none.</summary>
    public static string? FindStart(XElement? itemMeta) =>
        XmlElements
            .FindChildren(itemMeta, "itemMetaExtProperty")
            .Where(property => XmlElements.GetAttribute(property, "type") == "imext:pubstart")
            .Select(property => XmlElements.GetAttribute(property, "value"))
            .FirstOrDefault();

    private static string? ReadText(List<XElement> parts, string type) =>
        XmlElements.GetText(parts.Find(part => IsElement(part) && XmlElements.GetAttribute(part, "type") == type));

    private static List<string> ReadTitles(IEnumerable<XElement> links, string relation) =>
        [
            .. links
                .Where(link => XmlElements.GetAttribute(link, "rel") == relation)
                .Select(link => XmlElements.GetAttribute(link, "title"))
                .OfType<string>()
                .Distinct()
                .Take(FeedReader.MaxNames),
        ];

    private static bool IsElement(XElement part) => part.Name.LocalName == "element";

    private static string WritePart(XElement part)
    {
        var type = XmlElements.GetAttribute(part, "type") ?? "";
        if (!IsElement(part))
            return
                type is "x-im/youtube" or "x-im/socialembed" or "x-im/iframely"
                && WebAddress.ResolveToText(XmlElements.GetAttribute(part, "url")) is { } address
                ? $"<p><a href=\"{HtmlCleaner.Escape(address)}\">"
                    + $"{HtmlCleaner.Escape(XmlElements.GetAttribute(part, "title") ?? address)}</a></p>\n"
                : "";
        if (
            type is "headline" or "preamble" or "leadin" or "preleadin" or "dateline" or "byline" or "vignette"
            || XmlElements.GetText(part) is null
        )
            return "";
        foreach (var link in part.Descendants().Where(inner => inner.Name.LocalName == "object").ToList())
            link.ReplaceWith(CreateLink(XmlElements.FindChild(link, "data")));
        var name =
            type.StartsWith("subheadline", StringComparison.Ordinal) ? "h2"
            : type is "blockquote" or "pullquote" ? "blockquote"
            : "p";
        return $"<{name}>{LenientXmlParser.ToHtml(part).Trim()}</{name}>\n";
    }

    private static XElement? CreateLink(XElement? data) =>
        XmlElements.GetText(XmlElements.FindChild(data, "anchor")) is { } anchor
            ? new XElement(
                "a",
                new XAttribute("href", XmlElements.GetText(XmlElements.FindChild(data, "href")) ?? ""),
                anchor
            )
            : null;

    // The picture's own link names the file, without "https:".
    private static Picture? ReadPicture(XElement part)
    {
        if (XmlElements.GetAttribute(part, "type") != "x-im/image")
            return null;
        var file = XmlElements
            .FindDescendants(part, "link")
            .FirstOrDefault(link => XmlElements.GetAttribute(link, "rel") == "self");
        var address = WebAddress.ResolveToText(
            XmlElements.GetAttribute(file, "url") ?? XmlElements.GetAttribute(part, "url")
        );
        var data = XmlElements.FindChild(file, "data") ?? XmlElements.FindChild(part, "data");
        return address is null
            ? null
            : new Picture
            {
                Address = address,
                Caption = XmlElements.GetText(
                    XmlElements.FindChild(data, "caption") ?? XmlElements.FindChild(data, "text")
                ),
                Credit = ReadTitles(XmlElements.FindDescendants(file, "link"), "author").FirstOrDefault(),
                Width = int.TryParse(XmlElements.GetText(XmlElements.FindChild(data, "width")), out var width)
                    ? width
                    : null,
                Height = int.TryParse(XmlElements.GetText(XmlElements.FindChild(data, "height")), out var height)
                    ? height
                    : null,
            };
    }
}
