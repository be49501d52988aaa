using System.Globalization;
using System.Xml.Linq;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>Finds elements of agency XML by local name in any namespace. A null parent has no elements.</summary>
internal static class XmlElements
{
    // Elements of HTML, NITF and NewsML that begin a new line, or stand for themselves in a byline or dateline.
    private static readonly HashSet<string> Parts =
    [
        "p",
        "br",
        "div",
        "block",
        "li",
        "tr",
        "td",
        "th",
        "dt",
        "dd",
        "h1",
        "h2",
        "h3",
        "hl1",
        "hl2",
        "byttl",
        "story.date",
    ];

    public static XElement? FindChild(XElement? parent, string name) =>
        parent?.Elements().FirstOrDefault(child => child.Name.LocalName == name);

    public static IEnumerable<XElement> FindChildren(XElement? parent, string name) =>
        parent?.Elements().Where(child => child.Name.LocalName == name) ?? [];

    /// <summary>The first descendant with a name, or null.</summary>
    public static XElement? FindDescendant(XElement? parent, string name) =>
        FindDescendants(parent, name).FirstOrDefault();

    public static IEnumerable<XElement> FindDescendants(XElement? parent, string name) =>
        parent?.Descendants().Where(child => child.Name.LocalName == name) ?? [];

    /// <summary>
    /// Descendants with a matching name that are not inside another match. So no part of a document is read twice.
    /// </summary>
    public static IEnumerable<XElement> FindOutermost(XElement? parent, Func<string, bool> isName)
    {
        for (var node = parent?.FirstNode; node is not null; )
        {
            var isMatch = node is XElement child && isName(child.Name.LocalName);
            if (isMatch)
                yield return (XElement)node;
            if (!isMatch && node is XElement { FirstNode: { } first })
            {
                node = first;
                continue;
            }
            while (node is not null && node != parent && node.NextNode is null)
                node = node.Parent;
            node = node == parent ? null : node?.NextNode;
        }
    }

    public static string? GetAttribute(XElement? element, string name) =>
        element?.Attributes().FirstOrDefault(attribute => attribute.Name.LocalName == name)?.Value
            is { Length: > 0 } value
            ? value
            : null;

    /// <summary>The text of an element on one line.</summary>
    public static string? GetText(XElement? element) => PlainText.ToLine(GetValue(element));

    /// <summary>
    /// The text of an element. Paragraphs, line breaks and other parts of their own in it do not run into each other.
    /// </summary>
    /// <param name="element">The element, or null.</param>
    /// <param name="separator">Text that stands between such parts.</param>
    public static string? GetValue(XElement? element, string separator = " ")
    {
        if (element?.Descendants().Any(IsPart) != true)
            return element?.Value;
        var copy = new XElement(element);
        foreach (var part in copy.Descendants().Where(IsPart).ToList())
        {
            part.AddBeforeSelf(separator);
            part.AddAfterSelf(separator);
        }
        return copy.Value;
    }

    /// <summary>The texts of an element, each with the marks in it.</summary>
    public static IEnumerable<string> GetTexts(XElement parent) =>
        parent
            .Descendants()
            .Where(element =>
                element.Elements().All(child => !child.HasElements)
                && element.Nodes().OfType<XText>().Any(text => !string.IsNullOrWhiteSpace(text.Value))
            )
            .Select(element => element.Value);

    private static bool IsPart(XElement element) => Parts.Contains(element.Name.LocalName);

    public static int? GetNumber(XElement? element, string name) =>
        int.TryParse(GetAttribute(element, name), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
