using System.Net;
using Broadsheet.Audience.Members;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Outside;
using Broadsheet.Hosting.Senders;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Connections;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;
using Stripe;

namespace Broadsheet.Audience.Payments;

/// <summary>Connects the Stripe account whose key an administrator enters.</summary>
internal sealed class StripeConnector(
    StripeApi stripe,
    StripeSetupCheck setup,
    [FromKeyedServices(OutsideChecks.Stripe)] OutsideMonitor monitor,
    Reconciler reconciler,
    DocumentCollection<Member> members,
    [FromKeyedServices(AudienceService.Name)] ConnectionStore store,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const string Description = "Broadsheet";
    private const int SampledPayers = 3;

    // The newsroom needs the rest of the gateway's 30 seconds to announce the change.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(15);

    private static readonly Problem Locked = new Problem("The operator has set the key.").WithCode("connection.locked");

    private string WebhookUrl => site.Value.AddressOf(AccountPaths.StripeEvents);

    public async Task<StripeState> ReadAsync()
    {
        await store.RunAsync(default);
        var keys = stripe.Keys;
        var hasWebhook = !string.IsNullOrEmpty(keys.WebhookSecret);
        var findings = hasWebhook ? setup.ListFindings() : [];
        if (keys.SecretKey is not null && monitor.Problem is { } failure)
            findings.Insert(0, new Finding("stripe.failing", "").Then(failure));
        return new(
            keys.Mode,
            keys.IsSetByOperator,
            keys.SecretKey is not null,
            hasWebhook,
            StripeSetupCheck.Events,
            hasWebhook ? setup.FindProblem() : null
        )
        {
            Findings = findings,
        };
    }

    public async Task<Result<StripeState>> ConnectAsync(StripeOrder order)
    {
        var before = await ReadAsync();
        if (before.IsSetByOperator)
            return Locked;
        var key = order.Key == "" ? stripe.Keys.SecretKey ?? "" : order.Key;
        if (!HasForm(key, "sk_") && !HasForm(key, "rk_"))
            return new Problem("Give a secret or restricted key.").WithCode("payments.badKey").At("key");
        if (order.WebhookSecret != "" && !HasForm(order.WebhookSecret, "whsec_"))
            return new Problem("Give a signing secret.").WithCode("payments.badSecret").At("webhookSecret");
        // Test mode knows none of the real subscriptions, and sells memberships for a made-up card number.
        if (before.Mode == "live" && StripeKeys.GetMode(key) == "test")
            return new Problem("A test key cannot replace a live one.").WithCode("payments.isLive").At("key");

        using var limit = new CancellationTokenSource(TimeLimit, time);
        var api = stripe.CreateClient(key).V1;
        if (await TryKeyAsync(api, key, order.IsUntested, limit.Token) is { } problem)
            return problem;

        if (order.WebhookSecret != "")
            await store.SaveAsync(StripeKeys.ToConnection(key, order.WebhookSecret));
        else if (!await SaveWithNewWebhookAsync(api.WebhookEndpoints, key, order.IsUntested, limit.Token))
            return new Problem("The key created no webhook.").WithCode("payments.losesWebhook").At("webhookSecret");
        // The findings about the former key no longer count.
        if (!order.IsUntested)
            monitor.ReportSuccess();
        setup.Wake();
        await reconciler.RequestAsync();
        return await ReadAsync();
    }

    public async Task<Result<StripeState>> DisconnectAsync()
    {
        if ((await ReadAsync()).IsSetByOperator)
            return Locked;
        using var limit = new CancellationTokenSource(TimeLimit, time);
        await TryAsync(() => RemoveWebhooksAsync(stripe.V1.WebhookEndpoints, keptId: null, limit.Token));
        await store.SaveAsync(SavedConnection.CreateEmpty(OutsideChecks.Stripe));
        return await ReadAsync();
    }

    private async Task<Problem?> TryKeyAsync(V1Services api, string key, bool isUntested, CancellationToken limit)
    {
        var fitsPayers = key == stripe.Keys.SecretKey;
        List<string> missing = [];
        var failure = await TryAsync(async () =>
        {
            if (!isUntested)
                await api.Subscriptions.ListAsync(new() { Limit = 1 }, null, limit);
            // This protects members, so no owner can skip it.
            fitsPayers = fitsPayers || await FitsPayersAsync(api.Subscriptions, limit);
            // A secret key has every permission.
            if (!isUntested && HasForm(key, "rk_"))
                missing = await StripeRights.ListMissingAsync(api, limit);
        });
        if (failure is StripeException { HttpStatusCode: HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden })
            return new Problem("Stripe rejects the key.").WithCode("payments.rejected").At("key");
        if (failure is not null)
            return new Problem("Stripe did not answer.").WithCode("payments.unreachable").At("key");
        if (!fitsPayers && stripe.Keys.Mode == "test")
            return new Problem("Members have subscriptions of test mode.")
                .WithCode("payments.hasTestMembers")
                .At("key");
        if (!fitsPayers)
            return new Problem("The key belongs to another account.").WithCode("payments.otherAccount").At("key");
        return missing is []
            ? null
            : new Problem("The key may not write.")
                .WithCode("payments.readOnly", ("permissions", string.Join(", ", missing)))
                .At("key");
    }

    private static bool HasForm(string secret, string prefix) =>
        secret.StartsWith(prefix, StringComparison.Ordinal)
        && secret.Length is > 6 and <= 500
        && secret.All(sign => sign is > ' ' and <= '~');

    private static async Task<Exception?> TryAsync(Func<Task> request)
    {
        try
        {
            await request();
            return null;
        }
        catch (Exception exception)
            when (exception is StripeException or HttpRequestException or OperationCanceledException or HoldException)
        {
            return exception;
        }
    }

    // With the key of another account or mode, members would go on paying and could neither cancel nor be erased.
    private async Task<bool> FitsPayersAsync(SubscriptionService subscriptions, CancellationToken limit)
    {
        var running = await members
            .ScanPagesAsync(limit)
            .SelectMany(member => member.Subscriptions)
            .Where(paid => !paid.IsLapsed(time.GetUtcNow()))
            .Take(SampledPayers)
            .ToListAsync(limit);
        foreach (var paid in running)
        {
            if (await StripeApi.OrNullAsync(subscriptions.GetAsync(paid.Id, cancellationToken: limit)) is not null)
                return true;
        }
        return running is [];
    }

    // Stripe tells an endpoint's secret only when it creates it. It creates none for a URL that is not public, or for a
    // key without the permission. The page then says how to add one. False if that would cost a working webhook.
    private async Task<bool> SaveWithNewWebhookAsync(
        WebhookEndpointService endpoints,
        string key,
        bool isUntested,
        CancellationToken limit
    )
    {
        var wanted = new WebhookEndpointCreateOptions
        {
            Url = WebhookUrl,
            Description = Description,
            EnabledEvents = [.. StripeSetupCheck.Events],
        };
        WebhookEndpoint? created = null;
        await TryAsync(async () => created = await endpoints.CreateAsync(wanted, null, limit));

        var formerKey = stripe.Keys.SecretKey;
        var hasWebhook = !string.IsNullOrEmpty(stripe.Keys.WebhookSecret);
        if (created is null && hasWebhook && key != formerKey && !isUntested)
            return false;
        var formerSecret = key == formerKey ? stripe.Keys.WebhookSecret : null;
        await store.SaveAsync(StripeKeys.ToConnection(key, created?.Secret ?? formerSecret));
        if (created is null)
            return true;
        // Earlier endpoints, such as that of test mode, would go on sending events with signatures that no longer fit.
        foreach (var account in new[] { key, formerKey ?? key }.Distinct())
            await TryAsync(() =>
                RemoveWebhooksAsync(stripe.CreateClient(account).V1.WebhookEndpoints, created.Id, limit)
            );
        return true;
    }

    private async Task RemoveWebhooksAsync(WebhookEndpointService endpoints, string? keptId, CancellationToken limit)
    {
        var own = await endpoints
            .ListAutoPagingAsync(new() { Limit = StripeApi.PageSize }, null, limit)
            .Where(endpoint =>
                endpoint.Description == Description && endpoint.Url == WebhookUrl && endpoint.Id != keptId
            )
            .ToListAsync(limit);
        foreach (var endpoint in own)
            await endpoints.DeleteAsync(endpoint.Id, cancellationToken: limit);
    }
}
