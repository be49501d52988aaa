using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Feeds;

/// <summary>Finds elements of RSS and Atom, whose names and namespaces feeds spell differently.</summary>
internal static partial class FeedElements
{
    /// <summary>
    /// The first child with a name that belongs to the feed format itself, not to an extension. Some programs write an
    /// empty one before it.
    /// </summary>
    public static XElement? FindChild(XElement parent, string name)
    {
        XElement? first = null;
        foreach (var child in FindChildren(parent, name))
        {
            if (child.HasElements || !string.IsNullOrWhiteSpace(child.Value))
                return child;
            first ??= child;
        }
        return first;
    }

    /// <summary>
    /// All children with a name that belongs to the feed format itself, not to an extension. The case is ignored, and
    /// the namespace may be missing, since feeds differ in both.
    /// </summary>
    public static IEnumerable<XElement> FindChildren(XElement parent, string name) =>
        parent
            .Elements()
            .Where(child =>
                child.Name.LocalName.Equals(name, StringComparison.OrdinalIgnoreCase)
                && (
                    child.Name.Namespace == parent.Name.Namespace
                    || child.Name.Namespace == XNamespace.None
                    || FormatNamespace().IsMatch(child.Name.NamespaceName)
                )
            );

    /// <summary>The text of an element as one line, or null if it has none.</summary>
    public static string? GetText(XElement? element) =>
        element is not null && PlainText.ToLine(WhiteSpace.TakeStart(element.Value, FeedReader.MaxLongText)) is { } text
            ? text
            : null;

    /// <summary>The first of several dates that can be read.</summary>
    public static DateTimeOffset? ReadFirstDate(params IEnumerable<XElement?> elements) =>
        elements.Select(element => DateParser.Parse(element?.Value)).FirstOrDefault(date => date is not null);

    /// <summary>
    /// The address that a service which counts clicks has replaced by its own (<c>feedburner:origLink</c>); null if
    /// there is none.
    /// </summary>
    public static Uri? FindOriginalLink(XElement item) =>
        WebAddress.Resolve(item.Elements().FirstOrDefault(child => child.Name.LocalName == "origLink")?.Value);

    /// <summary>
    /// The base of an element's relative addresses, from every <c>xml:base</c> above it (RFC 4287 section 2).
    /// </summary>
    public static Uri ResolveBase(XElement element, Uri document) =>
        element
            .AncestorsAndSelf()
            .Reverse()
            .Select(above => above.Attribute(XNamespace.Xml + "base")?.Value)
            .OfType<string>()
            .Aggregate(document, (known, relative) => WebAddress.Resolve(relative, known) ?? known);

    /// <summary>
    /// The base of relative addresses in a text, or null without any <c>xml:base</c>. Then the item's own address is
    /// the better base. XHTML stands in a <c>div</c>, which may have a base of its own.
    /// </summary>
    public static Uri? ResolveBodyBase(XElement text, Uri document)
    {
        var element = text.Elements().Take(2).ToList() is [var wrapper] ? wrapper : text;
        return element.AncestorsAndSelf().Any(above => above.Attribute(XNamespace.Xml + "base") is not null)
            ? ResolveBase(element, document)
            : null;
    }

    /// <summary>Parses a time to live in minutes; null if it is no sensible number.</summary>
    public static TimeSpan? ParseMinutes(string? text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var minutes)
        && minutes is > 0 and < 100_000
            ? TimeSpan.FromMinutes(minutes)
            : null;

    /// <summary>
    /// The interval between updates that a feed declares (RSS 1.0 module Syndication): the period divided by the
    /// frequency.
    /// </summary>
    public static TimeSpan? ReadUpdateInterval(XElement channel)
    {
        XNamespace syndication = "http://purl.org/rss/1.0/modules/syndication/";
        var days = GetText(channel.Element(syndication + "updatePeriod"))?.ToLowerInvariant() switch
        {
            "hourly" => 1 / 24.0,
            "daily" => 1,
            "weekly" => 7,
            "monthly" => 30,
            "yearly" => 365,
            _ => 0.0,
        };
        var frequency =
            int.TryParse(
                GetText(channel.Element(syndication + "updateFrequency")),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var number
            )
            && number > 0
                ? number
                : 1;
        return days > 0 ? TimeSpan.FromDays(days / frequency) : null;
    }

    [GeneratedRegex(
        @"^http://(?:purl\.org/rss/1\.0/?|my\.netscape\.com/(?:rdf/simple/0\.9/)?|backend\.userland\.com/"
            + @"|blogs\.law\.harvard\.edu/tech/rss|channel\.netscape\.com/)[^/]*$|^prefix:rss",
        RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex FormatNamespace();
}
