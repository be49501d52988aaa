using System.Xml.Linq;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Formats.Agency;

/// <summary>Reads the text of an item in NewsML-G2: HTML, plain or encoded.</summary>
internal static class NewsMlG2Text
{
    // Elements by which inlineXML is recognised as HTML.
    private static readonly HashSet<string> HtmlElements =
    [
        "html",
        "p",
        "div",
        "section",
        "article",
        "h2",
        "h3",
        "ul",
        "ol",
        "table",
        "block",
    ];

    // Classes of elements that repeat metadata.
    private static readonly HashSet<string> HeaderClasses = new(StringComparer.OrdinalIgnoreCase)
    {
        "slugline",
        "slug",
        "byline",
        "publicationdate",
        "embargoed",
        "notepad",
        "closingline",
        "ednote",
        "editorsnote",
    };

    /// <summary>The text as HTML, without headline and standfirst; null if there is none.</summary>
    public static string? ReadBody(XElement? contentSet, ArticleDraft draft)
    {
        var inlineXml = XmlElements.FindChild(contentSet, "inlineXML");
        if (FindHtml(inlineXml) is { } html)
            return html.HasElements ? CleanHtml(html, draft) : ReadPlainText(html);
        // Markup may stand there as character data.
        if (inlineXml is { HasElements: false } && !string.IsNullOrWhiteSpace(inlineXml.Value))
            return AgencyText.ToHtml(inlineXml.Value);
        return XmlElements.FindChild(contentSet, "inlineData") is { } inlineData ? ReadInlineData(inlineData) : null;
    }

    /// <summary>The notes to editors that stand within the text.</summary>
    public static IEnumerable<string?> FindNotes(XElement? inlineXml) =>
        (inlineXml?.Descendants() ?? [])
            .Where(element =>
                (XmlElements.GetAttribute(element, "class") ?? "")
                    .Split(' ')
                    .Any(name => name is "ednote" or "editorsnote")
            )
            .Select(XmlElements.GetText);

    // Other XML than HTML and NITF, such as sports results, holds data instead of a text.
    private static XElement? FindHtml(XElement? inlineXml) =>
        XmlElements.FindDescendant(inlineXml, "body")
        ?? (
            inlineXml?.Elements().Any(element => HtmlElements.Contains(element.Name.LocalName)) == true
                ? inlineXml
                : null
        );

    private static string? CleanHtml(XElement html, ArticleDraft draft)
    {
        var copy = new XElement(html);
        copy.Descendants().Where(IsHeaderBlock).ToList().ForEach(element => element.Remove());
        XmlElements
            .FindOutermost(copy, name => name is "h1" or "h2")
            .Where(heading => heading.Name.LocalName == "h1" || RepeatsHead(heading, draft))
            .ToList()
            .ForEach(heading => heading.Remove());
        var hasPicture = copy.Descendants().Any(element => element.Name.LocalName == "img");
        return hasPicture || !string.IsNullOrWhiteSpace(copy.Value) ? LenientXmlParser.ToHtml(copy) : null;
    }

    private static bool RepeatsHead(XElement heading, ArticleDraft draft) =>
        XmlElements.GetText(heading) is { } title && (title == draft.Headline || title == draft.Standfirst);

    private static string? ReadInlineData(XElement inlineData)
    {
        var encoding = XmlElements.GetAttribute(inlineData, "encoding")
            ?? XmlElements.GetAttribute(inlineData, "encodinguri");
        var data = EncodedText.Decode(inlineData, encoding);
        var type = XmlElements.GetAttribute(data, "contenttype") ?? "";
        return type.Contains("html", StringComparison.OrdinalIgnoreCase) && !string.IsNullOrWhiteSpace(data.Value)
            ? LenientXmlParser.ToHtml(data)
            : ReadPlainText(data);
    }

    private static string? ReadPlainText(XElement element) =>
        string.IsNullOrWhiteSpace(element.Value) ? null : AgencyText.ToHtml(element.Value);

    // Metadata that agencies repeat in the text: time, slug lines, byline, notes and contacts.
    private static bool IsHeaderBlock(XElement element) =>
        element.Name.LocalName == "header"
        || (XmlElements.GetAttribute(element, "class") ?? "")
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Any(HeaderClasses.Contains);
}
