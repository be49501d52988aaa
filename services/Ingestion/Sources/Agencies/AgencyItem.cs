using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Broadsheet.Hosting.Backup;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources.Agencies;

/// <summary>One version of a story in an agency's response, with the fields that the protocol needs.</summary>
/// <param name="Id">The agency's id of the story; null if it has none.</param>
/// <param name="Key">Identifies this version.</param>
/// <param name="Label">Its headline and id, for messages.</param>
/// <param name="Time">Time of this version.</param>
/// <param name="Json">The item as a JSON object.</param>
internal sealed record AgencyItem(string? Id, string Key, string Label, DateTimeOffset? Time, string Json)
{
    private const string ReceiptField = "_wireq_receipt";

    /// <summary>The receipt that deletes it from a wireQ queue.</summary>
    public string? Receipt { get; init; }

    /// <summary>URL of its text at AP; null if it needs none or links none.</summary>
    public string? TextAddress { get; init; }

    /// <summary>Whether AP charges for the download of its text.</summary>
    public bool IsPriced { get; init; }

    /// <summary>Whether its fields kill or withhold the story.</summary>
    public bool IsOrder { get; init; }

    /// <summary>Whether it is a picture, video or the like of AP.</summary>
    public bool IsMedia { get; init; }

    /// <summary>Explains why it may not be recognised as the agency's; null if it has the usual fields.</summary>
    public string? Defect { get; init; }

    /// <summary>Reads an entry of dpa.</summary>
    public static AgencyItem FromDpa(JsonElement entry) =>
        Create(entry, entry.FindText("urn"), entry.FindText("version_created"), entry.FindText("entry_id")) with
        {
            Json = entry.WriteWithout(field => field.NameEquals(ReceiptField)),
            Receipt = entry.FindText(ReceiptField),
            Defect = (entry.FindText("article_html") ?? entry.FindText("version_created")) is null
                ? "It has neither article_html nor version_created."
                : null,
        };

    /// <summary>Reads an item of AP.</summary>
    public static AgencyItem FromAp(JsonElement item)
    {
        var id = item.FindText("altids", "itemid") ?? item.FindText("altids", "friendlykey");
        var read = Create(item, id, item.FindText("versioncreated"), item.FindText("altids", "etag"));
        var renditions = item.Find("renditions");
        if (item.FindText("type") is not (null or "text"))
        {
            // The picture importer would download them.
            var free = renditions.WriteWithout(rendition => HasPrice(rendition.Value));
            var json = AddField(item.WriteWithout(field => field.NameEquals("renditions")), "renditions", free);
            return read with { Json = json, IsMedia = true };
        }
        // A kill must act even if its text cannot be downloaded.
        var needsText =
            !read.IsOrder
            && item.FindText("pubstatus")?.ToLowerInvariant() is null or "usable" or "embargoed"
            && (item.FindText("nitf") ?? item.FindText("body_html") ?? item.FindText("body_text")) is null
            && item.FindText("nitf", "body_html") is null;
        return read with
        {
            Json = item.WriteWithout(field => needsText && field.NameEquals("nitf")),
            TextAddress = needsText ? renditions.FindText("nitf", "href") : null,
            IsPriced = needsText && HasPrice(renditions.Find("nitf")),
        };
    }

    /// <summary>A document with this item alone, and with its NITF if that was downloaded.</summary>
    public byte[] ToDocument(string? nitf) =>
        Encoding.UTF8.GetBytes(nitf is null ? Json : AddField(Json, "nitf", JsonSerializer.Serialize(nitf)));

    private static AgencyItem Create(JsonElement item, string? id, string? time, string? tag)
    {
        var (headline, version) = (item.FindText("headline"), item.FindText("version"));
        var facts = string.Join('\n', id, version, time, tag, headline, item.FindText("pubstatus"));
        return new(
            id,
            Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(facts)).AsSpan(0, 10)),
            $"“{PlainText.ToLine(headline, 200) ?? "An item"}” ({PlainText.ToLine(id, 100) ?? "no id"})",
            DateTimeOffset.TryParse(time, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at)
                ? at
                : null,
            "{}"
        )
        {
            IsOrder =
                item.FindText("pubstatus")?.ToLowerInvariant() is "canceled" or "cancelled" or "withheld"
                || item.FindList("editorialtypes")
                    .Any(type => type.FindText()?.ToLowerInvariant() is "kill" or "elimination" or "withhold"),
        };
    }

    // A price tag is a word such as "Unlimited", or an amount such as "USD:35.00".
    private static bool HasPrice(JsonElement rendition) =>
        rendition.FindText("priced") is { } priced
            ? !priced.Equals("false", StringComparison.OrdinalIgnoreCase)
            : rendition.FindText("pricetag").AsSpan().ContainsAnyInRange('1', '9');

    private static string AddField(string json, string name, string value) =>
        $"{{\"{name}\":{value}{(json == "{}" ? "" : ",")}{json[1..]}";
}
