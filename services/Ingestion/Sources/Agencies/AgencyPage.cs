using System.Text.Json;
using Broadsheet.Fetching;
using Broadsheet.Formats.Text;
using Broadsheet.Hosting.Backup;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources.Agencies;

/// <summary>A response of the AP Media API or of dpa-digitalwires. It may be empty.</summary>
/// <param name="Format"><see cref="Ap"/> or <see cref="Dpa"/>.</param>
/// <param name="Items">Its items in their order.</param>
/// <param name="Next">The URL to request next; null if this is a plain list, which is always read whole.</param>
internal sealed record AgencyPage(string Format, IReadOnlyList<AgencyItem> Items, Uri? Next)
{
    public const string Ap = "AP Media API";
    public const string Dpa = "dpa-digitalwires";

    // As for any feed. The agencies send at most a hundred.
    private const int MaxItems = 1_000;

    /// <summary>Reads a response; null if it is of neither agency, or is not valid JSON.</summary>
    public static AgencyPage? Read(Uri requested, FetchResponse response)
    {
        var content = response.Content.AsSpan();
        if (content.IndexOf("\"entries\""u8) < 0 && content.IndexOf("\"data\""u8) < 0)
            return null;
        try
        {
            var text = DocumentDecoder.Decode(content, response.ContentType).TrimStart('\uFEFF');
            using var document = AgencyJson.Parse(text);
            return ReadDpa(document.RootElement, requested) ?? ReadAp(document.RootElement, response.Address);
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private static AgencyPage? ReadDpa(JsonElement root, Uri address)
    {
        if (root.Find("entries").ValueKind != JsonValueKind.Array)
            return null;
        var items = root.FindList("entries").Take(MaxItems).Select(AgencyItem.FromDpa).ToList();
        // An empty queue cannot be told from an empty feed.
        var isQueue = items is [] || items.Exists(item => item.Receipt is not null);
        return isQueue || items.Exists(item => item.Id is not null) ? new(Dpa, items, isQueue ? address : null) : null;
    }

    private static AgencyPage? ReadAp(JsonElement root, Uri address)
    {
        var items = root.FindList("data", "items")
            .Take(MaxItems)
            .Select(entry => entry.Find("item") is { ValueKind: JsonValueKind.Object } item ? item : entry)
            .Select(AgencyItem.FromAp)
            .ToList();
        var next = WebAddress.Resolve(root.FindText("data", "next_page"), address);
        var isAp = items is []
            ? next is not null
                || root.Find("data", "items").ValueKind == JsonValueKind.Array
                || root.FindText("data", "current_item_count") == "0"
            : items.Exists(item => item.Id is not null);
        // The next page of a search has older items, not newer ones.
        var isSearch = address.AbsolutePath.TrimEnd('/').EndsWith("/search", StringComparison.Ordinal);
        return isAp ? new(Ap, items, isSearch ? null : next) : null;
    }
}
