using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;
using Stripe;

namespace Broadsheet.Audience.Payments;

/// <summary>Checks that the Stripe account is set up as the site needs it. It only reads.</summary>
internal sealed class StripeSetupCheck(StripeApi stripe, StripeCatalog catalog, IOptions<SiteOptions> site)
    : Job(new("check-stripe-setup", TimeSpan.FromHours(12)) { IsMonitor = true })
{
    // Stripe allows an account few reads a month beside those that its payments earn.
    private static readonly TimeSpan IntervalWhileFailing = TimeSpan.FromHours(2);

    public static readonly string[] Events =
    [
        "checkout.session.completed",
        "checkout.session.async_payment_succeeded",
        "checkout.session.async_payment_failed",
        "customer.subscription.created",
        "customer.subscription.updated",
        "customer.subscription.deleted",
        "invoice.paid",
        "invoice.payment_failed",
        "invoice.voided",
        "charge.refunded",
        "charge.dispute.created",
        "charge.dispute.closed",
    ];

    private volatile List<Finding> faults = [];
    private volatile List<string>? currencies;

    public string? FindProblem() => Finding.Join(ListFindings())?.ToString();

    /// <summary>The faults as of the last run, with those of the current prices.</summary>
    public List<Finding> ListFindings()
    {
        var unsupported = PriceWarnings
            .ListCurrencies(site.Value.Tiers, site.Value.DonationCurrency)
            .Where(code => currencies?.Contains(code, StringComparer.OrdinalIgnoreCase) == false)
            .Select(code => new Finding("stripe.currency", $"The Stripe account cannot charge {code}."));
        List<Finding> all = [.. faults, .. unsupported, .. PriceWarnings.ListUnchargeable(site.Value.Tiers)];
        if (stripe.Keys is { SecretKey: not null, WebhookSecret: null })
            all.Add(new Finding("stripe.secret", "The webhook's signing secret is missing at /newsroom/payments."));
        return all;
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        var found = new List<Finding>();
        var api = stripe.V1;
        NextPause = IntervalWhileFailing;
        try
        {
            await ReadAsync("webhook endpoints", CheckWebhooksAsync(found, stopping));
            await ReadAsync("the customer portal", CheckPortalAsync(found, stopping));
            await ReadAsync("the account", ReadCurrenciesAsync(stopping));
            await ReadAsync("invoices", api.Invoices.ListAsync(new() { Limit = 1 }, cancellationToken: stopping));
            await ReadAsync("disputes", api.Disputes.ListAsync(new() { Limit = 1 }, cancellationToken: stopping));
            await ReadAsync("products", api.Products.ListAsync(new() { Limit = 1 }, cancellationToken: stopping));
            await ReadAsync("prices", api.Prices.ListAsync(new() { Limit = 1 }, cancellationToken: stopping));
        }
        catch (Exception exception) when (exception is StripeException or HttpRequestException)
        {
            // The check "stripe" reports an outage or a wrong key.
            return;
        }
        faults = found;
        if (found is [])
            NextPause = null;

        async Task ReadAsync(string subject, Task request)
        {
            try
            {
                await request;
            }
            catch (StripeException exception) when (exception.HttpStatusCode == HttpStatusCode.Forbidden)
            {
                found.Add(new Finding("stripe.mayNotRead", $"The key may not read {subject}."));
            }
        }
    }

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) =>
        Task.FromResult(stripe.Keys.SecretKey is not null);

    private async Task CheckWebhooksAsync(List<Finding> found, CancellationToken stopping)
    {
        var enabled = await stripe
            .V1.WebhookEndpoints.ListAutoPagingAsync(new() { Limit = StripeApi.PageSize }, cancellationToken: stopping)
            .Where(endpoint => endpoint.Status == "enabled")
            .ToListAsync(stopping);
        var url = site.Value.AddressOf(AccountPaths.StripeEvents);
        var sent = enabled
            .Where(endpoint => endpoint.Url.StartsWith(url, StringComparison.OrdinalIgnoreCase))
            .SelectMany(endpoint => endpoint.EnabledEvents)
            .ToList();
        if (sent is [])
            found.Add(new Finding("stripe.noWebhook", $"No enabled webhook endpoint has the URL {url}."));
        else if (!sent.Contains("*") && Events.Except(sent).Any())
            found.Add(
                new Finding(
                    "stripe.events",
                    $"The webhook endpoint lacks the events {string.Join(", ", Events.Except(sent))}."
                )
            );
        if (enabled.Exists(endpoint => endpoint.Url.Contains("/members/webhooks/stripe", StringComparison.Ordinal)))
            found.Add(
                new Finding(
                    "stripe.ghost",
                    "Ghost's webhook endpoint is enabled, so Ghost also signs up this site's new members."
                )
            );
    }

    private async Task CheckPortalAsync(List<Finding> found, CancellationToken stopping)
    {
        if (!await catalog.HasPortalAsync(stopping))
            found.Add(
                new Finding(
                    "stripe.portal",
                    "The customer portal is not set up for cancelling, so members get one without your terms."
                )
            );
    }

    private async Task ReadCurrenciesAsync(CancellationToken stopping)
    {
        var account = await stripe.V1.Accounts.GetSelfAsync(cancellationToken: stopping);
        var country = await stripe.V1.CountrySpecs.GetAsync(account.Country, cancellationToken: stopping);
        currencies = country.SupportedPaymentCurrencies;
    }
}
