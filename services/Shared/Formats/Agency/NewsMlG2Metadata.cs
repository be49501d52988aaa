using System.Globalization;
using System.Xml.Linq;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>Reads the metadata of an item in NewsML-G2, be it a text, a picture or a video.</summary>
internal static class NewsMlG2Metadata
{
    /// <summary>A draft of what the metadata says, with the members of a text for what it leaves out.</summary>
    public static ArticleDraft Read(XElement item, ArticleDraft text, string? language)
    {
        var itemMeta = XmlElements.FindChild(item, "itemMeta");
        var contentMeta = XmlElements.FindChild(item, "contentMeta");
        return text with
        {
            Headline = FindMainHeadline(contentMeta)
                ?? text.Headline
                ?? XmlElements.GetText(XmlElements.FindChild(itemMeta, "title")),
            // A second headline without a role serves as the standfirst.
            Standfirst = ChooseLonger(FindTextByRole(contentMeta, "description", "summary"), text.Standfirst)
                ?? FindSecondHeadline(contentMeta),
            Bylines = ReadBylines(contentMeta) is { Count: > 0 } bylines ? bylines : text.Bylines,
            Dateline = XmlElements.GetText(XmlElements.FindChild(contentMeta, "dateline"))
                ?? text.Dateline
                ?? ReadName(XmlElements.FindChild(contentMeta, "located")),
            Topics = ReadTopics(contentMeta, text, language),
            FirstPublished = ReadTime(itemMeta, "firstCreated")
                ?? ReadTime(contentMeta, "contentCreated")
                ?? text.FirstPublished
                ?? ReadTime(itemMeta, "versionCreated"),
            Updated = ReadTime(itemMeta, "versionCreated"),
            Urgency = int.TryParse(
                XmlElements.GetText(XmlElements.FindChild(contentMeta, "urgency")),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var urgency
            )
                ? urgency
                : text.Urgency,
            SourceName = ReadName(XmlElements.FindChild(contentMeta, "infoSource"))
                ?? ReadName(XmlElements.FindChild(itemMeta, "provider"))
                ?? text.SourceName
                ?? ReadProviderName(XmlElements.FindChild(itemMeta, "provider")),
            Rights = XmlElements.GetText(
                XmlElements.FindDescendant(XmlElements.FindChild(item, "rightsInfo"), "copyrightNotice")
            )
                ?? ReadName(XmlElements.FindDescendant(XmlElements.FindChild(item, "rightsInfo"), "copyrightHolder"))
                ?? text.Rights,
            Language = language,
        };
    }

    /// <summary>The agency that provides the item, if it is known.</summary>
    public static NewsAgency? FindAgency(XElement item) =>
        XmlElements.FindChild(XmlElements.FindChild(item, "itemMeta"), "provider") is { } provider
            ? NewsAgency.Find(ReadName(provider) ?? ReadProviderName(provider))
            : null;

    /// <summary>Whether an element is marked with another language than the article's.</summary>
    public static bool IsForeign(XElement element, string? language) =>
        LanguageTags.AreDifferentLanguages(XmlElements.GetAttribute(element, "lang"), language);

    /// <summary>
    /// The part of a code after its last colon or slash, such as <c>text</c> in <c>ninat:text</c> and
    /// <c>http://cv.iptc.org/newscodes/ninature/text</c>.
    /// </summary>
    public static string? ReadCode(XElement? element) =>
        (XmlElements.GetAttribute(element, "qcode") ?? XmlElements.GetAttribute(element, "uri")) is { } code
            ? code[(code.LastIndexOfAny([':', '/']) + 1)..]
            : null;

    /// <summary>Whether an item is a picture, a video or a sound.</summary>
    public static bool IsMedium(XElement item) =>
        new[] { "picture", "graphic", "graphics", "video", "audio" }.Any(itemClass => IsClass(item, itemClass));

    /// <summary>Whether an item is of a class, such as <c>text</c>.</summary>
    public static bool IsClass(XElement item, string itemClass) =>
        ReadCode(XmlElements.FindChild(XmlElements.FindChild(item, "itemMeta"), "itemClass")) == itemClass;

    /// <summary>The names of the authors or photographers.</summary>
    public static IReadOnlyList<string> ReadBylines(XElement? contentMeta) =>
        XmlElements.FindChild(contentMeta, "by") is { } by
            ? BylineParser.ParseNames(XmlElements.GetValue(by, ", "))
            :
            [
                .. XmlElements
                    .FindChildren(contentMeta, "creator")
                    .Select(ReadName)
                    .OfType<string>()
                    .Take(FeedReader.MaxNames)
                    .SelectMany(name => BylineParser.ParseNames(name)),
            ];

    /// <summary>The headline of the best rank or with the role <c>main</c>; otherwise the first.</summary>
    public static string? FindMainHeadline(XElement? contentMeta) =>
        XmlElements.GetText(
            XmlElements
                .FindChildren(contentMeta, "headline")
                .Where(headline => XmlElements.GetNumber(headline, "rank") is not null)
                .MinBy(headline => XmlElements.GetNumber(headline, "rank"))
        ) ?? FindTextByRole(contentMeta, "headline", "main");

    /// <summary>
    /// The text of the first element with the role; otherwise of the first element. Agencies name the list of roles
    /// before the colon as they like: <c>hltype:main</c>, <c>hld:main</c>.
    /// </summary>
    public static string? FindTextByRole(XElement? contentMeta, string name, string role)
    {
        var elements = XmlElements.FindChildren(contentMeta, name).ToList();
        return XmlElements.GetText(
            elements.FirstOrDefault(element => XmlElements.GetAttribute(element, "role")?.Split(':')[^1] == role)
                ?? elements.FirstOrDefault()
        );
    }

    // Ranked headlines are variants of one, such as a kicker.
    private static string? FindSecondHeadline(XElement? contentMeta)
    {
        var headlines = XmlElements
            .FindChildren(contentMeta, "headline")
            .Where(headline => XmlElements.GetAttribute(headline, "rank") is null)
            .Select(XmlElements.GetText)
            .OfType<string>()
            .ToList();
        return headlines.Count > 1 && !headlines[1].Contains(headlines[0], StringComparison.Ordinal)
            ? headlines[1]
            : null;
    }

    // Some agencies cut the summary in the metadata after a number of characters.
    private static string? ChooseLonger(string? summary, string? standfirst) =>
        summary is null
        || (
            standfirst?.Length > summary.Length
            && standfirst.StartsWith(summary[..(summary.Length / 2)], StringComparison.Ordinal)
        )
            ? standfirst
            : summary;

    private static IReadOnlyList<string> ReadTopics(XElement? contentMeta, ArticleDraft text, string? language) =>
        [
            .. XmlElements
                .FindChildren(contentMeta, "subject")
                .Where(subject => XmlElements.GetAttribute(subject, "type") is not "cpnat:poi")
                // The services to which the agency sends the item.
                .Where(subject =>
                    XmlElements.GetAttribute(subject, "qcode")?.StartsWith("product", StringComparison.Ordinal) != true
                )
                .Select(subject => ReadTopic(subject, language))
                .Concat(XmlElements.FindChildren(contentMeta, "keyword").Select(XmlElements.GetText))
                .OfType<string>()
                .Concat(text.Topics)
                .Distinct(),
        ];

    // The name in the article's language; else the code, which may have one.
    private static string? ReadTopic(XElement subject, string? language)
    {
        var names = XmlElements.FindChildren(subject, "name").ToList();
        var own = names.FirstOrDefault(name =>
            XmlElements.GetAttribute(name, "lang") is not null && !IsForeign(name, language)
        );
        var code = XmlElements.GetAttribute(subject, "qcode") ?? XmlElements.GetAttribute(subject, "uri");
        var isForeign =
            own is null && names.Count > 0 && names.All(name => XmlElements.GetAttribute(name, "lang") is not null);
        var name = XmlElements.GetText(own)
            ?? (isForeign && code is not null ? MediaTopics.FindName(code, language) : null)
            ?? XmlElements.GetText(names.FirstOrDefault());
        // "CRO" as the name of "categories:CRO" is the code once more.
        return name is null ? code ?? XmlElements.GetAttribute(subject, "literal")
            : code?.EndsWith(':' + name, StringComparison.Ordinal) == true && !name.Any(char.IsLower) ? code
            : name;
    }

    /// <summary>Name of a concept.</summary>
    public static string? ReadName(XElement? element) =>
        XmlElements.GetText(XmlElements.FindChild(element, "name")) ?? XmlElements.GetAttribute(element, "literal");

    // Derives a name from the provider's code or address: "nprov:REUTERS", "http://www.acmenews.example".
    private static string? ReadProviderName(XElement? provider) =>
        WebAddress.Resolve(XmlElements.GetAttribute(provider, "uri"))?.Host
        ?? (
            XmlElements.GetAttribute(provider, "qcode") is { } qcode
            && qcode[(qcode.LastIndexOf(':') + 1)..] is { Length: > 1 } name
            && name.Any(char.IsLetter)
                ? name
                : null
        );

    private static DateTimeOffset? ReadTime(XElement? parent, string name) =>
        DateParser.Parse(XmlElements.GetText(XmlElements.FindChild(parent, name)));
}
