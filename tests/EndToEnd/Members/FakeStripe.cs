using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>A <see cref="FakeStripeApi"/> that delivers its events to a running site.</summary>
public sealed class FakeStripe(TestSite site) : FakeStripeApi(() => site.Now)
{
    /// <summary>Starts a fake with a site's clock. Call <see cref="Configure"/> before the site starts.</summary>
    public static async Task<FakeStripe> StartAsync(TestSite site)
    {
        var stripe = new FakeStripe(site);
        await stripe.ListenAsync(site.Address);
        return stripe;
    }

    public void Configure(IDictionary<string, string> settings)
    {
        settings["Stripe__ApiUrl"] = settings["Stripe__PageOrigins"] = Origin;
        (settings["Stripe__SecretKey"], settings["Stripe__WebhookSecret"]) = (Key, Secret);
    }

    /// <summary>Delivers the waiting events, and lets a hosted site settle.</summary>
    public async Task DeliverAsync()
    {
        foreach (var json in TakeEvents())
            Assert.Equal(200, await SendAsync(json, Sign(json, site.Now)));
        if (site.IsHosted)
            await site.SettleAsync();
    }

    public async Task<int> SendAsync(string json, string signature)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/_account/stripe")
        {
            Content = new StringContent(json, Encoding.UTF8, "application/json"),
        };
        request.Headers.TryAddWithoutValidation("Stripe-Signature", signature);
        using var response = await site.Reader.SendAsync(request);
        return (int)response.StatusCode;
    }
}
