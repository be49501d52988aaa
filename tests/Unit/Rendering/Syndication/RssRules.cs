using System.Xml.Linq;
using static Broadsheet.Tests.Unit.Rendering.Syndication.FeedValidator;
using static Broadsheet.Tests.Unit.Rendering.Syndication.FeedValues;

namespace Broadsheet.Tests.Unit.Rendering.Syndication;

/// <summary>Rules of RSS 2.0.</summary>
internal sealed class RssRules(FeedReport report)
{
    // Elements of which a channel has at most one.
    private static readonly string[] SingleElements =
    [
        "title",
        "link",
        "description",
        "language",
        "copyright",
        "managingEditor",
        "webMaster",
        "pubDate",
        "lastBuildDate",
        "generator",
        "docs",
        "cloud",
        "ttl",
        "image",
        "rating",
        "textInput",
        "skipHours",
        "skipDays",
    ];

    private readonly AtomRules atom = new(report);
    private readonly MediaRules media = new(report);

    public void Check(XElement rss)
    {
        report.ReportIf(rss.Attribute("version") is null, "MissingAttribute", rss);
        report.ReportIf(
            rss.Attribute("version") is { } version
                && version.Value is not ("2.0" or "0.91" or "0.92" or "0.93" or "0.94"),
            "InvalidRSSVersion",
            rss
        );
        report.ReportIf(rss.Element("channel") is null, "MissingElement", rss);
        report.ReportIf(rss.Elements("channel").Skip(1).Any(), "DuplicateElement", rss);
        foreach (var channel in rss.Elements("channel"))
            CheckChannel(channel);
    }

    private void CheckChannel(XElement channel)
    {
        report.RequireElements(channel, "MissingTitle", "title");
        report.RequireElements(channel, "MissingLink", "link");
        report.RequireElements(channel, "MissingDescription", "description");
        report.AllowOne(channel, [.. SingleElements]);
        CheckElements(channel, [.. SingleElements, "category", "item"]);
        foreach (var date in channel.Elements("pubDate").Concat(channel.Elements("lastBuildDate")))
            report.CheckRfc822Date(date);
        foreach (var link in channel.Elements("link").Concat(channel.Elements("docs")))
            report.ReportIf(!IsWebAddress(link.Value), "InvalidLink", link);
        foreach (var language in channel.Elements("language"))
            report.ReportIf(!IsLanguage(language.Value), "InvalidLanguage", language);
        foreach (
            var title in channel
                .Elements("title")
                .Concat(channel.Elements("copyright"))
                .Concat(channel.Elements("category"))
        )
            report.CheckPlainText(title, "ContainsHTML");
        foreach (var image in channel.Elements("image"))
        {
            report.RequireElements(image, "MissingElement", "url");
            report.RequireElements(image, "MissingTitle", "title");
            report.RequireElements(image, "MissingLink", "link");
        }
        report.ReportIf(
            !channel.Elements(Atom + "link").Any(link => (string?)link.Attribute("rel") == "self"),
            "MissingSelf",
            channel
        );
        atom.CheckLinks(channel, isEntry: false);
        report.RequireUnique(channel.Elements("item").Elements("guid"), "DuplicateValue");
        foreach (var item in channel.Elements("item"))
            CheckItem(item);
    }

    private void CheckItem(XElement item)
    {
        report.ReportIf(
            item.Element("title") is null && item.Element("description") is null,
            "ItemMustContainTitleOrDescription",
            item
        );
        report.AllowOne(
            item,
            "title",
            "link",
            "description",
            "author",
            "comments",
            "guid",
            "pubDate",
            "source",
            FeedValidator.Content + "encoded"
        );
        report.ReportIf(item.Elements("enclosure").Skip(1).Any(), "DuplicateEnclosure", item);
        CheckElements(
            item,
            ["title", "link", "description", "author", "category", "comments", "enclosure", "guid", "pubDate", "source"]
        );
        report.ReportIf(item.Element("guid") is null, "MissingGuid", item);
        report.ReportIf(
            item.Element("pubDate") is not null && item.Element(Dublin + "date") is not null,
            "DuplicateItemSemantics",
            item
        );
        report.ReportIf(
            item.Element("author") is not null && item.Element(Dublin + "creator") is not null,
            "DuplicateItemSemantics",
            item
        );
        foreach (var date in item.Elements("pubDate"))
            report.CheckRfc822Date(date);
        foreach (var link in item.Elements("link").Concat(item.Elements("comments")))
            report.ReportIf(!IsWebAddress(link.Value), "InvalidLink", link);
        foreach (
            var title in item.Elements("title")
                .Concat(item.Elements("category"))
                .Concat(item.Elements(Dublin + "creator"))
                .Concat(item.Elements("author"))
        )
            report.CheckPlainText(title, "ContainsHTML");
        foreach (var guid in item.Elements("guid"))
        {
            var permanent = (string?)guid.Attribute("isPermaLink");
            report.ReportIf(permanent is not (null or "true" or "false"), "InvalidBooleanAttribute", guid);
            report.ReportIf(
                permanent is null or "true" && !IsWebAddress(guid.Value),
                guid.Value.StartsWith("urn:", StringComparison.Ordinal)
                || guid.Value.StartsWith("tag:", StringComparison.Ordinal)
                    ? "InvalidPermalink"
                    : "InvalidHttpGUID",
                guid
            );
            report.ReportIf(guid.Value.Length < 8 && int.TryParse(guid.Value, out _), "NotSufficientlyUnique", guid);
        }
        foreach (var enclosure in item.Elements("enclosure"))
        {
            foreach (var name in new[] { "url", "length", "type" })
                report.ReportIf(enclosure.Attribute(name) is null, "MissingAttribute", enclosure);
            report.ReportIf(
                enclosure.Attribute("url") is { } url && !IsWebAddress(url.Value),
                "InvalidURLAttribute",
                enclosure
            );
            report.ReportIf(
                enclosure.Attribute("length") is { } length && !long.TryParse(length.Value, out _),
                "InvalidIntegerAttribute",
                enclosure
            );
            report.ReportIf(
                enclosure.Attribute("length") is { } size && long.TryParse(size.Value, out var bytes) && bytes < 0,
                "InvalidNonNegativeInteger",
                enclosure
            );
            report.ReportIf(
                enclosure.Attribute("type") is { } type && !IsMediaType(type.Value),
                "InvalidMIMEAttribute",
                enclosure
            );
        }
        foreach (var source in item.Elements("source"))
        {
            report.ReportIf(source.Attribute("url") is null, "MissingAttribute", source);
            report.ReportIf(source.Attribute("url") is { } url && !IsWebAddress(url.Value), "InvalidFullLink", source);
            report.CheckPlainText(source, "ContainsHTML");
        }
        foreach (var html in item.Elements("description").Concat(item.Elements(FeedValidator.Content + "encoded")))
            report.CheckHtml(html);
        var elements = item.Elements().ToList();
        if (elements.FindIndex(element => element.Name == FeedValidator.Content + "encoded") is >= 0 and var encoded)
            report.ReportIf(
                elements.FindIndex(element => element.Name == "description") is var description
                    && (description < 0 || description > encoded),
                "NeedDescriptionBeforeContent",
                item
            );
        atom.CheckLinks(item, isEntry: true);
        media.Check(item);
    }

    // Elements without a namespace are RSS's own, and there are only these.
    private void CheckElements(XElement parent, string[] names)
    {
        foreach (
            var element in parent
                .Elements()
                .Where(element => element.Name.Namespace == XNamespace.None && !names.Contains(element.Name.LocalName))
        )
            report.Add($"UndefinedElement: {element.Name.LocalName}");
        foreach (
            var element in parent
                .Elements()
                .Where(element =>
                    element.Name.Namespace == XNamespace.None
                    && element.Name.LocalName is "title" or "link" or "guid" or "category"
                )
        )
            report.ReportIf(
                element.Value.Trim().Length == 0
                    && element.Attributes().All(attribute => attribute.IsNamespaceDeclaration),
                "NotBlank",
                element
            );
    }
}
