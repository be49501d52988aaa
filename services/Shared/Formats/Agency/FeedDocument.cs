using System.Text;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Feeds;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads a feed that is sent as a document: RSS, Atom or JSON Feed. Relative addresses refer to the website that the
/// feed names.
/// </summary>
internal static class FeedDocument
{
    // RFC 6761 reserves the domain; an address there leads nowhere.
    private static readonly Uri UnknownSite = new("https://document.invalid/");

    /// <summary>Whether an element is the root of a feed.</summary>
    public static bool IsFeed(XElement root) =>
        root.Name.LocalName.ToLowerInvariant() is "rss" or "rdf" or "feed" or "channel";

    /// <summary>Reads the articles of a feed in XML.</summary>
    public static Result<AgencyDocument> Read(XElement root) =>
        XmlElements.FindDescendant(root, "wxr_version") is null
            ? Read(root.ToString(SaveOptions.DisableFormatting), "application/xml; charset=utf-8", FindSite(root))
            // Read as a feed, an export would publish its drafts.
            : new Problem("The export of WordPress must name its wxr_version before its first item. Export it again.");

    /// <summary>Reads the articles of a JSON Feed.</summary>
    public static Result<AgencyDocument> ReadJson(string text, LenientJsonObject root) =>
        Read(text, "application/json; charset=utf-8", WebAddress.Resolve(root.Text("home_page_url")));

    private static Result<AgencyDocument> Read(string text, string contentType, Uri? site)
    {
        var feed = FeedReader.Read(Encoding.UTF8.GetBytes(text), contentType, site ?? UnknownSite);
        if (!feed.Ok)
            return feed.Problem;
        var items = feed
            .Value.Items.Select(item =>
                item with
                {
                    SourceName = item.SourceName ?? feed.Value.Title,
                    Language = item.Language ?? feed.Value.Language,
                    Rights = item.Rights ?? feed.Value.Rights,
                    // A relative address without a site names nothing.
                    Address = WebAddress.Resolve(item.Address)?.Host == UnknownSite.Host ? null : item.Address,
                }
            )
            .ToList();
        var reasons = feed.Value.Dropped.ToList();
        return items.Count > 0
            ? new AgencyDocument(items, reasons)
            : new Problem(reasons.FirstOrDefault() ?? "The feed has no items; send one that has.");
    }

    private static Uri? FindSite(XElement root)
    {
        var channel = XmlElements.FindChild(root, "channel") ?? root;
        return XmlElements
            .FindChildren(channel, "link")
            .Where(link => XmlElements.GetAttribute(link, "rel") is null or "alternate")
            .Select(link => WebAddress.Resolve(XmlElements.GetAttribute(link, "href") ?? link.Value))
            .FirstOrDefault(site => site is not null);
    }
}
