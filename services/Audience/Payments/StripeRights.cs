using System.Net;
using Stripe;

namespace Broadsheet.Audience.Payments;

/// <summary>
/// Finds what a restricted key may not write. It changes objects that do not exist: Stripe checks the permission
/// first, and so responds with 403 or with 404.
/// </summary>
internal static class StripeRights
{
    private const string Missing = "broadsheet_permission_test";

    /// <summary>The missing permissions, by their names in Stripe's dashboard.</summary>
    public static async Task<List<string>> ListMissingAsync(V1Services api, CancellationToken limit)
    {
        var missing = await Task.WhenAll(
            TryAsync("Checkout Sessions", api.Checkout.Sessions.ExpireAsync("cs_" + Missing, null, null, limit)),
            TryAsync(
                "Customer portal",
                api.BillingPortal.Configurations.UpdateAsync("bpc_" + Missing, new(), null, limit)
            ),
            TryAsync("Customers", api.Customers.UpdateAsync("cus_" + Missing, new(), null, limit)),
            TryAsync("Prices", api.Prices.UpdateAsync("price_" + Missing, new(), null, limit)),
            TryAsync("Products", api.Products.UpdateAsync("prod_" + Missing, new(), null, limit)),
            TryAsync("Subscriptions", api.Subscriptions.UpdateAsync("sub_" + Missing, new(), null, limit))
        );
        return [.. missing.OfType<string>()];
    }

    private static async Task<string?> TryAsync(string permission, Task write)
    {
        try
        {
            await write;
            return null;
        }
        catch (StripeException refusal)
            when (refusal.HttpStatusCode
                    is HttpStatusCode.BadRequest
                        or HttpStatusCode.NotFound
                        or HttpStatusCode.Forbidden
            )
        {
            return refusal.HttpStatusCode == HttpStatusCode.Forbidden ? permission : null;
        }
    }
}
