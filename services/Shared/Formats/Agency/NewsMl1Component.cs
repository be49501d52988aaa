using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads a component of NewsML 1: its kind, role, news lines and text. It inherits the news lines of the components
/// round it.
/// </summary>
internal static partial class NewsMl1Component
{
    // Text in a component with one of these roles belongs to another component.
    private static readonly string[] SecondaryRoles =
    [
        "caption",
        "legend",
        "abstract",
        "summary",
        "teaser",
        "note",
        "sidebar",
        "headline",
        "title",
        "subheadline",
        "contact",
        "tweettext",
        "stylesheet",
    ];

    /// <summary>The kind of a component, by its first content.</summary>
    public static NewsMl1Kind FindKind(XElement component) =>
        FindContentKind(XmlElements.FindChild(component, "ContentItem"));

    /// <summary>The kind of a <c>ContentItem</c>, by its types and the ending of its file.</summary>
    public static NewsMl1Kind FindContentKind(XElement? content)
    {
        var type = (
            GetFormalName(XmlElements.FindChild(content, "MimeType"))
            + " "
            + GetFormalName(XmlElements.FindChild(content, "MediaType"))
            + " "
            + GetFormalName(XmlElements.FindChild(content, "Format"))
            + " "
            + Path.GetExtension(XmlElements.GetAttribute(content, "Href")?.Split('?')[0])
        ).ToLowerInvariant();
        // Some agencies send the style sheet of a text beside it.
        return type.Contains("text/css") || type.Contains("javascript") ? NewsMl1Kind.Other
            : type.Contains("image/")
            || type.Contains("photo")
            || type.Contains("picture")
            || type.Contains("graphic")
            || type.Contains("jpeg")
            || type.Contains(".jp")
            || type.Contains(".png")
                ? NewsMl1Kind.Picture
            : type.Contains("video") || type.Contains("mpeg4") || type.Contains(".mp4") ? NewsMl1Kind.Video
            : type.Contains("audio") || type.Contains("mp3") || type.Contains(".wav") ? NewsMl1Kind.Audio
            : type.Contains("text") || type.Contains("html") || type.Contains("xml") || HasData(content)
                ? NewsMl1Kind.Text
            : NewsMl1Kind.Other;
    }

    /// <summary>The component's role in lower case, such as <c>caption</c>.</summary>
    public static string? GetRole(XElement component) =>
        GetFormalName(XmlElements.FindChild(component, "Role"))?.ToLowerInvariant();

    /// <summary>Whether the text belongs to another component, as a caption does.</summary>
    public static bool IsSecondary(XElement component) =>
        component
            .AncestorsAndSelf()
            .TakeWhile(above => above.Name.LocalName == "NewsComponent")
            .Take(2)
            .Any(above => SecondaryRoles.Contains(GetRole(above)));

    /// <summary>Whether the components beside this one hold the same content in other formats or languages.</summary>
    public static bool IsAlternative(XElement component) =>
        XmlElements.GetAttribute(component.Parent, "EquivalentsList") == "yes";

    /// <summary>The id of the component within its document.</summary>
    public static string? GetId(XElement component) =>
        XmlElements.GetAttribute(component, "Duid") ?? XmlElements.GetAttribute(component, "Euid");

    /// <summary>The attribute <c>FormalName</c>, in which NewsML 1 keeps most values.</summary>
    public static string? GetFormalName(XElement? element) => XmlElements.GetAttribute(element, "FormalName");

    /// <summary>Adds the members that stand beside a component's content or round it.</summary>
    public static ArticleDraft AddLines(ArticleDraft draft, XElement component) =>
        draft with
        {
            Headline = FindLine(component, "HeadLine"),
            Standfirst = FindLine(component, "SubHeadLine"),
            Bylines = ReadBylines(component),
            Dateline = FindLine(component, "DateLine") ?? FindLocation(component),
            Rights = FindLine(component, "CopyrightLine") ?? FindLine(component, "RightsLine"),
            Language = FindAbove(component, "DescriptiveMetadata", "Language").Select(GetFormalName).FirstOrDefault()
                ?? FeedReader.FindLanguage(component),
            Topics = ReadTopics(component),
        };

    /// <summary>The nearest news line of a name, such as <c>HeadLine</c>, from the component outwards.</summary>
    public static string? FindLine(XElement component, string name) =>
        FindAbove(component, "NewsLines", name)
            .Select(line => HtmlCleaner.ExtractText(XmlElements.GetValue(line)))
            .FirstOrDefault(line => line is not null);

    /// <summary>Reads the text of a component. NITF has more members than HTML.</summary>
    public static Result<ArticleDraft> ReadText(XElement component)
    {
        // A text in several formats: NITF says most, then HTML.
        var contents = XmlElements
            .FindChildren(component, "ContentItem")
            .Select(FindData)
            .OfType<XElement>()
            .Select(content => EncodedText.Decode(content, XmlElements.GetAttribute(content.Parent, "Notation")))
            .ToList();
        if (contents.Count == 0)
            return new Problem("The component holds no text.");
        if (
            contents
                .Select(content => XmlElements.FindDescendant(content, "nitf"))
                .FirstOrDefault(nitf => nitf is not null) is
            { } nitf
        )
            return NitfReader.Read(nitf);
        var data = contents.FirstOrDefault(content => content.HasElements) ?? contents[0];
        var body = XmlElements.FindDescendant(data, "body.content") ?? XmlElements.FindDescendant(data, "body") ?? data;
        return new ArticleDraft
        {
            Body = body.HasElements
                ? LenientXmlParser.ToHtml(body)
                : AgencyText.ToHtml(MarkLine().Replace(body.Value, "")),
        };
    }

    private static IReadOnlyList<string> ReadTopics(XElement component) =>
        [
            .. FindAbove(component, "DescriptiveMetadata", "SubjectCode")
                // The detail says more than the matter, and the matter more than the subject.
                .Select(code => code.Elements().LastOrDefault() ?? code)
                .Select(GetFormalName)
                .Where(name => name?.Any(char.IsLower) == true || MediaTopics.FindName(name ?? "", "en") is not null)
                .Concat(
                    FindAbove(component, "DescriptiveMetadata", "Property")
                        .Where(property =>
                            GetFormalName(property)?.ToLowerInvariant() is "keyword" or "keywords" or "tag"
                        )
                        .SelectMany(property => (XmlElements.GetAttribute(property, "Value") ?? "").Split([',', ';']))
                )
                .Concat(
                    FindAbove(component, "NewsLines", "KeywordLine")
                        .SelectMany(line => line.Value.Split([',', ';'], StringSplitOptions.RemoveEmptyEntries))
                )
                .OfType<string>()
                .Select(topic => topic.Trim()),
        ];

    private static string? FindLocation(XElement component) =>
        FindAbove(component, "DescriptiveMetadata", "Location")
            .SelectMany(location => XmlElements.FindDescendants(location, "Property"))
            .Where(property => GetFormalName(property) == "City")
            .Select(property => XmlElements.GetAttribute(property, "Value"))
            .FirstOrDefault();

    // Each author may have a line, all of them in the component that is nearest to the text.
    private static IReadOnlyList<string> ReadBylines(XElement component) =>
        [
            .. FindAbove(component, "NewsLines", "ByLine")
                .GroupBy(line => line.Parent)
                .Select(lines =>
                    lines
                        .Take(FeedReader.MaxNames)
                        .SelectMany(line =>
                            BylineParser.ParseNames(HtmlCleaner.ExtractText(XmlElements.GetValue(line, ", ")))
                        )
                        .ToList()
                )
                .FirstOrDefault(names => names.Count > 0)
                ?? [],
        ];

    // Elements of a group of metadata, from a component outwards.
    private static IEnumerable<XElement> FindAbove(XElement component, string group, string name) =>
        component
            .AncestorsAndSelf()
            .TakeWhile(above => above.Name.LocalName == "NewsComponent")
            .SelectMany(above => XmlElements.FindChild(above, group)?.Elements() ?? [])
            // Some write "Headline".
            .Where(element => element.Name.LocalName.Equals(name, StringComparison.OrdinalIgnoreCase));

    // Lines that mark where a system keeps parts of a bulletin.
    [GeneratedRegex(
        @"^[ \t]{0,100}(?:\*{3,20}|NewsComponentRef)[ \t\r]{0,100}$",
        RegexOptions.Multiline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex MarkLine();

    private static bool HasData(XElement? content) => FindData(content) is not null;

    // Some write the text straight into the ContentItem.
    private static XElement? FindData(XElement? content) =>
        XmlElements.FindDescendant(content, "DataContent")
        ?? (XmlElements.FindChild(content, "p") is not null ? content : null);
}
