using System.Net;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Outside;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Microsoft.Extensions.Options;
using Stripe;
using Stripe.Checkout;

namespace Broadsheet.Audience.Payments;

/// <summary>All requests to Stripe. The version of Stripe.net pins that of the API.</summary>
internal sealed partial class StripeApi(
    IOptions<StripeOptions> options,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<StripeApi> logger,
    [FromKeyedServices(OutsideChecks.Stripe)] OutsideMonitor? monitor = null
) : IDisposable
{
    private const int PageSize = 100;

    // The newsroom waits 25 s, and the gateway 30 s.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(20);

    private readonly HttpClient http = new(
        new SocketsHttpHandler { AllowAutoRedirect = false, PooledConnectionLifetime = TimeSpan.FromMinutes(5) }
    )
    {
        Timeout = TimeSpan.FromSeconds(15),
    };

    private StripeClient? client;

    public bool IsConfigured => !string.IsNullOrEmpty(options.Value.SecretKey);

    private V1Services V1 =>
        (
            client ??= new(
                options.Value.SecretKey,
                httpClient: new SystemNetHttpClient(http, maxNetworkRetries: 1, enableTelemetry: false),
                apiBase: options.Value.ApiUrl
            )
        ).V1;

    /// <summary>
    /// Runs requests within a time limit. A failure is a problem: 400 for a bad amount, otherwise 502.
    /// </summary>
    public async Task<Result<T>> TryAsync<T>(Func<CancellationToken, Task<Result<T>>> work, CancellationToken stopping)
        where T : class
    {
        if (!IsConfigured)
            return new Problem("This needs Stripe. Set Stripe__SecretKey.", StatusCodes.Status409Conflict);
        using var timeout = new CancellationTokenSource(TimeLimit, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stopping);
        try
        {
            var result = await work(limit.Token);
            if (result.Ok)
                monitor?.ReportSuccess();
            return result;
        }
        catch (Exception exception)
            when (exception is StripeException or HttpRequestException or OperationCanceledException
                && !stopping.IsCancellationRequested
            )
        {
            var error = (exception as StripeException)?.StripeError;
            var reason = Describe(exception);
            if (FindFault(exception) is { } fault)
                monitor?.ReportFailure(fault);
            Log.Failed(logger, reason);
            return new Problem(
                $"A request to Stripe failed ({reason}). Try again, or look at the logs in Stripe's dashboard.",
                error?.Code is "amount_too_small" or "amount_too_large"
                    ? StatusCodes.Status400BadRequest
                    : StatusCodes.Status502BadGateway
            );
        }
    }

    /// <summary>Reads one subscription. Returns the problem, or null.</summary>
    public async Task<string?> ProbeAsync(CancellationToken stopping)
    {
        try
        {
            await V1.Subscriptions.ListAsync(new() { Limit = 1 }, cancellationToken: stopping);
            return null;
        }
        catch (Exception exception)
            when (exception is StripeException or HttpRequestException or OperationCanceledException)
        {
            return FindFault(exception);
        }
    }

    /// <summary>
    /// Creates a customer. For a day, a repetition with the same key and address returns the same one.
    /// </summary>
    public async Task<string> CreateCustomerAsync(string key, string email, CancellationToken cancellation)
    {
        var request = new RequestOptions { IdempotencyKey = Secrets.Hash($"{key} {email}") };
        return (await V1.Customers.CreateAsync(new() { Email = email }, request, cancellation)).Id;
    }

    /// <summary>The customer; null if it is unknown or deleted.</summary>
    public async Task<Customer?> FindCustomerAsync(string id, CancellationToken cancellation) =>
        await OrNullAsync(V1.Customers.GetAsync(id, cancellationToken: cancellation)) is { Deleted: not true } found
            ? found
            : null;

    public Task ChangeAddressAsync(string id, string email, CancellationToken cancellation) =>
        OrNullAsync(V1.Customers.UpdateAsync(id, new() { Email = email }, cancellationToken: cancellation));

    /// <summary>A customer's subscriptions to this site, by id; null if Stripe does not know the customer.</summary>
    public async Task<List<PaidSubscription>?> ListSubscriptionsAsync(string customerId, CancellationToken cancellation)
    {
        var found = await OrNullAsync(ListAsync(customerId, cancellation).ToListAsync(cancellation).AsTask());
        // Deleting a customer cancels its subscriptions. Stripe then still returns the customer itself.
        if (found is null)
            return await OrNullAsync(V1.Customers.GetAsync(customerId, cancellationToken: cancellation)) is null
                ? null
                : [];
        return
        [
            .. found
                .Select(one => StripeRecords.Read(one, site.Value))
                .OfType<PaidSubscription>()
                .OrderBy(paid => paid.Id, StringComparer.Ordinal),
        ];
    }

    /// <summary>The subscriptions that are not cancelled, of one customer or of all.</summary>
    public IAsyncEnumerable<Subscription> ListAsync(string? customerId, CancellationToken cancellation)
    {
        var query = new SubscriptionListOptions { Limit = PageSize };
        if (customerId is not null)
            query.Customer = customerId;
        return V1.Subscriptions.ListAutoPagingAsync(query, cancellationToken: cancellation);
    }

    public Task CancelAsync(string subscriptionId, CancellationToken cancellation) =>
        V1.Subscriptions.CancelAsync(subscriptionId, cancellationToken: cancellation);

    /// <summary>Closes the checkouts that a customer has open in other tabs.</summary>
    public async Task ExpireCheckoutsAsync(string customerId, CancellationToken cancellation)
    {
        var query = new SessionListOptions
        {
            Customer = customerId,
            Status = "open",
            Limit = PageSize,
        };
        var open = await OrNullAsync(V1.Checkout.Sessions.ListAsync(query, cancellationToken: cancellation));
        foreach (var session in (open?.Data ?? []).Where(session => StripeRecords.IsOwn(session, site.Value)))
            await V1.Checkout.Sessions.ExpireAsync(session.Id, cancellationToken: cancellation);
    }

    /// <summary>Returns the URL of a new checkout. Prices are sent with it, so Stripe needs no catalogue.</summary>
    public async Task<string> CreateCheckoutAsync(
        CheckoutOrder order,
        string? customerId,
        CancellationToken cancellation
    )
    {
        var metadata = StripeRecords.CreateMetadata(site.Value, order.Tier);
        var price = new SessionLineItemPriceDataOptions
        {
            Currency = order.Price.Currency.ToLowerInvariant(),
            UnitAmount = order.Price.Amount,
            ProductData = new() { Name = order.Name },
        };
        var session = new SessionCreateOptions
        {
            Mode = order.Interval is null ? "payment" : "subscription",
            SubmitType = order.Tier is null ? "donate" : "subscribe",
            AllowPromotionCodes = order.Tier is not null,
            LineItems = [new() { PriceData = price, Quantity = 1 }],
            Metadata = metadata,
            SuccessUrl = site.Value.AddressOf(order.SuccessPath),
            CancelUrl = site.Value.AddressOf(order.CancelPath),
        };
        if (order.Interval is null)
            session.PaymentIntentData = new() { Metadata = metadata };
        else
        {
            price.Recurring = new() { Interval = order.Interval };
            session.Customer = customerId;
            session.SubscriptionData = new() { Metadata = metadata };
        }
        return (await V1.Checkout.Sessions.CreateAsync(session, cancellationToken: cancellation)).Url;
    }

    public async Task<string> CreatePortalAsync(string customerId, string returnPath, CancellationToken cancellation)
    {
        var session = await V1.BillingPortal.Sessions.CreateAsync(
            new() { Customer = customerId, ReturnUrl = site.Value.AddressOf(returnPath) },
            cancellationToken: cancellation
        );
        return session.Url;
    }

    public async Task<Donation?> FindDonationAsync(string paymentId, CancellationToken cancellation)
    {
        var payment = await OrNullAsync(
            V1.PaymentIntents.GetAsync(paymentId, new() { Expand = ["latest_charge"] }, cancellationToken: cancellation)
        );
        return payment is null ? null : StripeRecords.Read(payment, site.Value);
    }

    public IAsyncEnumerable<Donation> ListDonationsAsync(DateTimeOffset since, CancellationToken cancellation) =>
        V1
            .PaymentIntents.ListAutoPagingAsync(
                new()
                {
                    Created = new DateRangeOptions { GreaterThanOrEqual = since.UtcDateTime },
                    Expand = ["data.latest_charge"],
                    Limit = PageSize,
                },
                cancellationToken: cancellation
            )
            .Select(payment => StripeRecords.Read(payment, site.Value))
            .OfType<Donation>();

    public void Dispose() => http.Dispose();

    // Stripe's own message may quote an address, or a part of the key.
    private static string Describe(Exception exception) =>
        exception is StripeException { StripeError: var error } failure
            ? $"{(int)failure.HttpStatusCode} {error?.Code ?? error?.Type} {error?.Param}".Trim()
            : "no response";

    // Null if Stripe objects only to this one request.
    private static string? FindFault(Exception exception) =>
        (int?)(exception as StripeException)?.HttpStatusCode switch
        {
            401 or 403 => $"Stripe rejects the API key ({Describe(exception)}).",
            400 or 402 or 409 => null,
            _ => $"Requests to Stripe fail ({Describe(exception)}).",
        };

    private static async Task<T?> OrNullAsync<T>(Task<T> request)
        where T : class
    {
        try
        {
            return await request;
        }
        catch (StripeException exception) when (exception.StripeError?.Code == "resource_missing")
        {
            return null;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "A request to Stripe failed: {Reason}")]
        public static partial void Failed(ILogger logger, string reason);
    }
}
