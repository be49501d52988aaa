using System.Net;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Outside;
using Broadsheet.Hosting.Senders;
using Microsoft.Extensions.Options;
using Stripe;
using Stripe.Checkout;

namespace Broadsheet.Audience.Payments;

/// <summary>The connection to Stripe, and its customers. The version of Stripe.net pins that of the API.</summary>
internal sealed partial class StripeApi(
    IOptions<StripeOptions> options,
    TimeProvider time,
    ILogger<StripeApi> logger,
    [FromKeyedServices(OutsideChecks.Stripe)] OutsideMonitor? monitor = null,
    SendingHold? hold = null,
    SavedConnections? connections = null
) : IDisposable
{
    public const int PageSize = 100;

    private const string MissingKey = "The key for Stripe is missing. Enter it again at /newsroom/payments.";

    // The newsroom waits 25 s, and the gateway 30 s.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(20);

    private readonly HttpClient http = new(
        new HoldHandler(hold)
        {
            InnerHandler = new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            },
        }
    )
    {
        Timeout = TimeSpan.FromSeconds(15),
    };

    private StripeClient? client;

    public StripeKeys Keys { get; } = new(options, connections);

    /// <summary>Whether the site has an account. Its key may be missing for now.</summary>
    public bool IsConfigured => Keys.HasAccount;

    public V1Services V1
    {
        get
        {
            var key = Keys.SecretKey ?? throw new HttpRequestException(MissingKey);
            var current = client;
            if (current?.ApiKey != key)
                client = current = CreateClient(key);
            return current.V1;
        }
    }

    public StripeClient CreateClient(string key) =>
        new(
            key,
            httpClient: new SystemNetHttpClient(http, maxNetworkRetries: 1, enableTelemetry: false),
            apiBase: options.Value.ApiUrl
        );

    /// <summary>
    /// Runs requests within a time limit. A failure is a problem: 400 for a bad amount, otherwise 502.
    /// </summary>
    public async Task<Result<T>> TryAsync<T>(Func<CancellationToken, Task<Result<T>>> work, CancellationToken stopping)
        where T : class
    {
        if (!IsConfigured)
            return new Problem(
                "This needs Stripe. Connect it at /newsroom/payments, or set Stripe__SecretKey.",
                StatusCodes.Status409Conflict
            ).WithCode("stripe.needed");
        if (Keys.SecretKey is null)
            return new Problem(MissingKey, StatusCodes.Status502BadGateway);
        using var timeout = new CancellationTokenSource(TimeLimit, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stopping);
        try
        {
            var result = await work(limit.Token);
            if (result.Ok)
                monitor?.ReportSuccess();
            return result;
        }
        catch (HoldException held)
        {
            return new Problem(held.Message, StatusCodes.Status409Conflict);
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
            )
            {
                RemoteStatus = (int?)(exception as StripeException)?.HttpStatusCode,
            }.WithCode("stripe.failed", ("reason", reason));
        }
    }

    /// <summary>Reads one subscription. Returns the problem, or null.</summary>
    public async Task<string?> ProbeAsync(CancellationToken stopping)
    {
        if (Keys.SecretKey is null)
            return Keys.Saved is null ? null : MissingKey;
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

    /// <summary>Ids of the customers with an address. Stripe's list minds its case, and its search lags.</summary>
    public async Task<List<string>> ListCustomersAsync(string email, CancellationToken cancellation)
    {
        var found = (
            await V1.Customers.ListAsync(new() { Email = email, Limit = PageSize }, cancellationToken: cancellation)
        ).Data
            ?? [];
        try
        {
            var search = new CustomerSearchOptions { Query = $"email:\"{email}\"", Limit = PageSize };
            found.AddRange((await V1.Customers.SearchAsync(search, cancellationToken: cancellation)).Data ?? []);
        }
        catch (StripeException exception)
            when (exception.HttpStatusCode is HttpStatusCode.BadRequest or HttpStatusCode.NotFound)
        {
            // Accounts in India cannot search.
        }
        // The search also finds longer addresses that contain this one.
        return
        [
            .. found
                .Where(customer => email.Equals(customer.Email, StringComparison.OrdinalIgnoreCase))
                .Select(customer => customer.Id),
        ];
    }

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

    /// <summary>The response to a request; null if Stripe has no such object.</summary>
    public static async Task<T?> OrNullAsync<T>(Task<T> request)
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
