using Microsoft.AspNetCore.WebUtilities;

namespace Broadsheet.Ingestion.Sources.Agencies;

/// <summary>
/// Recognises the URLs of the AP Media API and of dpa, to make the first request right. The response decides how a
/// source is read, so other URLs work too.
/// </summary>
internal static class AgencyAddress
{
    private const string Entries = "entries.json";
    private const string KeyParameter = "apikey";

    /// <summary>Whether it is a feed of the AP Media API: <c>/media/v[VERSION]/content/feed</c>.</summary>
    public static bool IsAp(Uri address) =>
        address.AbsolutePath.TrimEnd('/').Split('/')
            is [.., "media", "v" or ['v', >= '0' and <= '9', ..], "content", "feed"];

    /// <summary>Whether it is the URL of a wireQ queue.</summary>
    public static bool IsWireQ(Uri address) => address.Segments.Contains("wireq/");

    /// <summary>Whether it may be one of dpa's URLs, whose path is the customer's secret.</summary>
    public static bool HasSecretPath(Uri address) =>
        IsWireQ(address)
        || address.Host.EndsWith(".dpa-newslab.com", StringComparison.Ordinal)
        || address.AbsolutePath.EndsWith(Entries, StringComparison.Ordinal);

    /// <summary>The URLs to request for the one that an operator gave, in their order.</summary>
    public static IReadOnlyList<Uri> GetRequests(Uri address)
    {
        // The endpoint dequeue-entries.json deletes entries as it returns them, so a crash would lose them.
        if (address.Segments[^1] == "dequeue-" + Entries)
            return [new Uri(address, Entries + address.Query)];
        if (IsWireQ(address) && !address.AbsolutePath.EndsWith(".json", StringComparison.Ordinal))
            return [new Uri($"{address.GetLeftPart(UriPartial.Path).TrimEnd('/')}/{Entries}{address.Query}"), address];
        // Without this parameter AP returns only some of an item's fields.
        return IsAp(address) && !QueryHelpers.ParseQuery(address.Query).ContainsKey("include")
            ? [AddQuery(address, [.. SplitQuery(address), "include=*"])]
            : [address];
    }

    /// <summary>Takes the API key out of an AP URL, because URLs are shown and exported. Null if it has none.</summary>
    public static (Uri Address, string Key)? SplitKey(Uri address) =>
        IsAp(address) && QueryHelpers.ParseQuery(address.Query).GetValueOrDefault(KeyParameter) is [{ } key, ..]
            ? (
                AddQuery(
                    address,
                    [
                        .. SplitQuery(address)
                            .Where(part => !part.StartsWith(KeyParameter + "=", StringComparison.OrdinalIgnoreCase)),
                    ]
                ),
                key
            )
            : null;

    /// <summary>The URL that deletes an entry from its queue; null if the receipt would lead elsewhere.</summary>
    public static Uri? GetEntryAddress(Uri entries, string receipt)
    {
        var folder = new Uri(entries, "entry/").AbsoluteUri;
        // dpa's own clients do not escape a receipt.
        var path = receipt.Replace("?", "%3F", StringComparison.Ordinal).Replace("#", "%23", StringComparison.Ordinal);
        return
            Uri.TryCreate(folder + path + entries.Query, UriKind.Absolute, out var address)
            && address.AbsoluteUri.StartsWith(folder, StringComparison.Ordinal)
            ? address
            : null;
    }

    private static string[] SplitQuery(Uri address) =>
        address.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries);

    private static Uri AddQuery(Uri address, string[] parts) =>
        new(address.GetLeftPart(UriPartial.Path) + (parts is [] ? "" : "?" + string.Join('&', parts)));
}
