using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;

namespace Broadsheet.Newsroom.Members;

/// <summary>Reads the paid tiers of Ghost's content export, with their prices and their products at Stripe.</summary>
internal static class GhostTiers
{
    private static readonly Problem NoExport = new Problem(
        "This is not Ghost's content export. Upload the JSON file from Settings, Import/Export."
    )
        .WithCode("tier.export")
        .At("export");

    public static Result<List<TierOptions>> Read(Stream file)
    {
        try
        {
            var root = JsonNode.Parse(file);
            if ((root?["db"]?[0] ?? root)?["data"] is not { } tables || tables["products"] is not JsonArray products)
                return NoExport;
            var atStripe = (tables["stripe_products"]?.AsArray() ?? []).ToLookup(
                row => (string?)row?["product_id"],
                row => (string?)row?["stripe_product_id"]
            );
            var tiers = products
                .Where(row => (string?)row?["type"] == "paid")
                .Select(row => ReadTier(row!, atStripe[(string?)row!["id"]]))
                .ToList();
            return tiers is []
                ? new Problem("The export has no paid tier. For free members, switch on accounts under Members.")
                    .WithCode("tier.nonePaid")
                    .At("export")
                : tiers;
        }
        catch (Exception exception)
            when (exception is JsonException or InvalidOperationException or FormatException or ArgumentException)
        {
            return NoExport;
        }
    }

    private static TierOptions ReadTier(JsonNode row, IEnumerable<string?> products)
    {
        // An archived or hidden tier keeps its members, but is not for sale.
        var isSold = row["active"]?.ToString() is not ("0" or "false") && (string?)row["visibility"] != "none";
        return new()
        {
            Id = TierOptions.DeriveId((string?)row["slug"] ?? ""),
            Name = (string?)row["name"] ?? "",
            Description = ((string?)row["description"])?.ReplaceLineEndings(" "),
            Currency = ((string?)row["currency"])?.ToUpperInvariant(),
            MonthlyPrice = ReadPrice("monthly_price"),
            YearlyPrice = ReadPrice("yearly_price"),
            StripeProducts = [.. products.OfType<string>()],
        };

        long? ReadPrice(string name) => isSold && (long?)row[name] is > 0 and var price ? price : null;
    }
}
