using System.Text.Json.Nodes;

namespace Broadsheet.Contracts;

/// <summary>Infers the address of data from before release 0.6, which has no <see cref="AddressRecord"/>.</summary>
public static class AddressEvidence
{
    /// <summary>The article's URL in the latest of some bodies of webhook messages that has one.</summary>
    public static async Task<Uri?> FindAnnouncedUrlAsync(IAsyncEnumerable<string?> bodies)
    {
        var latest = await bodies
            .Where(body => !string.IsNullOrEmpty(body))
            .Select(body => JsonNode.Parse(body!)!)
            .Where(message => message["data"]?["address"] is not null)
            .MaxByAsync(message => (DateTimeOffset?)message["timestamp"]);
        return Uri.TryCreate((string?)latest?["data"]!["address"], UriKind.Absolute, out var url) ? url : null;
    }

    /// <summary>The record of a site that had a URL.</summary>
    /// <param name="url">A URL at which the site was reached. An internal one is no base for links and ids.</param>
    /// <param name="isConfigured">Whether it surely was the site's address, however internal it looks.</param>
    public static AddressRecord CreateRecord(Uri url, bool isConfigured)
    {
        var address = url.GetLeftPart(UriPartial.Authority);
        var isOwn = isConfigured || (url.HostNameType == UriHostNameType.Dns && url.Host.Contains('.'));
        return new(address)
        {
            Known = isOwn || url.IsLoopback ? [address] : [],
            IdBase = isOwn && url.Host != "localhost" ? address : null,
        };
    }
}
