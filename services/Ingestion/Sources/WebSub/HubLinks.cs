using Broadsheet.Formats.Feeds;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources.WebSub;

/// <summary>
/// The hub that a source names, and the topic to subscribe to (WebSub, section 4). Headers take precedence over the
/// feed.
/// </summary>
/// <param name="Hub">The first hub that it names.</param>
/// <param name="Topic"> The feed's address exactly as the source writes it. Hubs compare addresses as texts, so
/// <c>HTTP://A.example</c> and <c>http://a.example/</c> are different topics. </param>
internal sealed record HubLinks(Uri Hub, string Topic)
{
    private const int MaxLinks = 50;

    /// <summary>The links, or null if there is no hub.</summary>
    /// <param name="headers">Values of the header Link (RFC 8288).</param>
    /// <param name="feed">The feed.</param>
    /// <param name="address">The address of the feed.</param>
    public static HubLinks? Find(IEnumerable<string> headers, ParsedFeed feed, Uri address)
    {
        var links = headers
            .SelectMany(LinkHeader.Parse)
            .Take(MaxLinks)
            .Select(link => (Target: WebAddress.Resolve(link.Target, address), link.Relations))
            .ToList();
        var hub = links.FirstOrDefault(link => link.Relations.Contains("hub", StringComparer.OrdinalIgnoreCase)).Target;
        var self = links
            .FirstOrDefault(link => link.Relations.Contains("self", StringComparer.OrdinalIgnoreCase))
            .Target;
        hub ??= feed.Hubs.Count > 0 ? feed.Hubs[0] : null;
        return hub is null ? null : new HubLinks(hub, (self ?? feed.Self ?? address).OriginalString);
    }
}
