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

    // Classes of elements that repeat metadata: time, slug lines, byline and contacts.
    private static readonly HashSet<string> HeaderClasses = new(StringComparer.OrdinalIgnoreCase)
    {
        "slugline",
        "slug",
        "byline",
        "publicationdate",
        "notepad",
        "closingline",
    };

    /// <summary>Adds the text as HTML, without headline, standfirst and notes. The body is null without one.</summary>
    public static ArticleDraft AddBody(ArticleDraft draft, XElement? contentSet)
    {
        var inlineXml = XmlElements.FindChild(contentSet, "inlineXML");
        if (FindHtml(inlineXml) is { } html)
            return html.HasElements ? AddHtml(draft, new XElement(html)) : draft with { Body = ReadPlainText(html) };
        // Markup may stand there as character data.
        return draft with
        {
            Body = (inlineXml is { HasElements: false } ? ReadPlainText(inlineXml) : null)
                ?? (XmlElements.FindChild(contentSet, "inlineData") is { } data ? ReadInlineData(data) : null),
        };
    }

    /// <summary>The notes to editors that stand within the text.</summary>
    public static IEnumerable<string?> FindNotes(XElement? inlineXml) =>
        (inlineXml?.Descendants() ?? []).Where(IsNote).Select(XmlElements.GetText);

    // Other XML than HTML and NITF, such as sports results, holds data instead of a text.
    private static XElement? FindHtml(XElement? inlineXml) =>
        XmlElements.FindDescendant(inlineXml, "body")
        ?? (
            inlineXml?.Elements().Any(element => HtmlElements.Contains(element.Name.LocalName)) == true
                ? inlineXml
                : null
        );

    private static ArticleDraft AddHtml(ArticleDraft draft, XElement html)
    {
        html.Descendants().Where(IsNote).Remove();
        var teaser = html.Descendants().FirstOrDefault(element => GetClasses(element).Contains("teaser"));
        var title = XmlElements.FindDescendant(html, "h1");
        draft = draft with
        {
            Headline = draft.Headline ?? XmlElements.GetText(title),
            Standfirst = draft.Standfirst ?? XmlElements.GetText(teaser),
        };
        var removed = new List<string?>();
        // Headings within headings would have their text read once for each level.
        var headings = XmlElements.FindOutermost(html, name => name is "h1" or "h2").ToHashSet();
        foreach (var element in html.Descendants().ToList())
            if ((element == teaser || headings.Contains(element)) && RepeatsHead(element, draft))
                element.Remove();
            else if (
                element == title
                || element.Name.LocalName == "header"
                || GetClasses(element).Any(HeaderClasses.Contains)
            )
            {
                if (element.Ancestors().Contains(html))
                    removed.Add(XmlElements.GetText(element));
                element.Remove();
            }
            else if (element is { Name.LocalName: "p", HasElements: false })
                SplitLines(element);
        if (removed.Exists(text => text is not null))
            draft = draft.AddRemoval(
                "the blocks that are marked as metadata",
                string.Join(" | ", removed.OfType<string>())
            );
        var hasPicture = XmlElements.FindDescendant(html, "img") is not null;
        return draft with
        {
            Body = hasPicture || !string.IsNullOrWhiteSpace(html.Value) ? LenientXmlParser.ToHtml(html) : null,
        };
    }

    // Some agencies put a whole typed story into one paragraph. XML that is indented for the eye differs: all its lines
    // are indented, also those within a sentence.
    private static void SplitLines(XElement paragraph)
    {
        var lines = paragraph.Value.ReplaceLineEndings("\n").Trim().Split('\n');
        if (lines.Skip(1).All(line => line is [] or [' ' or '\t', ..]))
            for (var at = 1; at < lines.Length; at++)
                if (
                    lines[at - 1].TrimEnd() is not [.., '.' or '!' or '?' or '"' or '”' or ')']
                    || paragraph.Value is ['\n', ..]
                )
                    lines[at] = lines[at].TrimStart();
        if (TypedText.Split(lines).ToList() is var blocks and ([_, _, ..] or [{ IsTable: true }]))
            paragraph.ReplaceWith(blocks.Select(block => new XElement(block.IsTable ? "pre" : "p", block.Text)));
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

    private static bool IsNote(XElement element) =>
        GetClasses(element).Any(name => name is "ednote" or "editorsnote" or "embargoed");

    private static string[] GetClasses(XElement element) =>
        (XmlElements.GetAttribute(element, "class") ?? "").ToLowerInvariant().Split(' ');
}
