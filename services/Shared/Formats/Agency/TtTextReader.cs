using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads the text of TT (Sweden) in NewsML-G2. It has elements of its own instead of HTML or NITF: <c>RUBRIK</c> is the
/// headline, <c>INGRESS</c> the standfirst, <c>BRODTEXT</c> the text with <c>MELLIS</c> (subheading) and <c>CITAT</c>
/// (quotation). Further <c>TEXT</c> elements are boxes with facts.
/// </summary>
internal static class TtTextReader
{
    private const int MaxTexts = 50;

    /// <summary>Headline, standfirst, bylines, text and pictures; null if the content has no such elements.</summary>
    public static ArticleDraft? Read(XElement? content)
    {
        var texts = XmlElements
            .FindChildren(XmlElements.FindDescendant(content, "BODY"), "TEXT")
            .Take(MaxTexts)
            .ToList();
        if (texts.Count == 0)
            return null;
        var standfirst = XmlElements
            .FindChildren(XmlElements.FindChild(texts[0], "INGRESS"), "P")
            .Select(XmlElements.GetText)
            .OfType<string>();
        return new ArticleDraft
        {
            Headline = ReadChild(texts[0], "RUBRIK"),
            Standfirst = string.Join(' ', standfirst) is { Length: > 0 } line ? line : null,
            // "Mara Velde/TT"
            Bylines =
            [
                .. XmlElements
                    .FindChildren(texts[0], "BYLINE")
                    .Take(FeedReader.MaxNames)
                    .SelectMany(byline => BylineParser.ParseNames(XmlElements.GetText(byline)?.Split('/')[0])),
            ],
            Body = string.Concat(texts.Select((text, index) => WriteText(text, isBox: index > 0))),
            Pictures =
            [
                .. texts
                    .SelectMany(text => XmlElements.FindChildren(text, "BILD"))
                    .Select(picture => new Picture
                    {
                        Address = WebAddress.ResolveToText(ReadChild(picture, "BILDFIL")),
                        Caption = ReadChild(picture, "BILDTEXT"),
                        Credit = PictureCreditParser.CleanName(ReadChild(picture, "BILDSKAPARE")),
                    })
                    .Where(picture => picture.Address is not null),
            ],
        };
    }

    private static string? ReadChild(XElement parent, string name) =>
        XmlElements.GetText(XmlElements.FindChild(parent, name));

    private static string WriteText(XElement text, bool isBox) =>
        (isBox ? Write("h2", ReadChild(text, "RUBRIK")) : "")
        + string.Concat(
            (isBox ? XmlElements.FindChildren(text, "INGRESS") : [])
                .Concat(XmlElements.FindChildren(text, "BRODTEXT"))
                .SelectMany(part => part.Elements())
                .Select(WriteElement)
        );

    private static string WriteElement(XElement element) =>
        element.Name.LocalName switch
        {
            "MELLIS" => Write("h2", XmlElements.GetText(element)),
            "CITAT" => Write("p", XmlElements.GetText(element) is { } quotation ? "– " + quotation : null),
            "UL" or "OL" =>
                $"<ul>{string.Concat(element.Elements().Select(item => Write("li", XmlElements.GetText(item))))}</ul>",
            _ => Write("p", XmlElements.GetText(element)),
        };

    private static string Write(string name, string? text) =>
        string.IsNullOrWhiteSpace(text) ? "" : $"<{name}>{HtmlCleaner.Escape(text)}</{name}>\n";
}
