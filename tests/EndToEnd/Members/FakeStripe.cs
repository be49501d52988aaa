using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>
/// A stateful stand-in for the part of Stripe that the site uses, with pages for Checkout and the portal. It follows
/// the API description that Stripe.net documents. Events wait in <see cref="Events"/> until a test delivers them.
/// </summary>
public sealed class FakeStripe : IAsyncDisposable
{
    private const string Key = "sk_test_fake";
    private const string Secret = "whsec_fake";

    // Far below Stripe's 100, so that a caller who reads only one page fails.
    private const int PageSize = 5;

    private readonly Lock gate = new();
    private readonly OrderedDictionary<string, JsonObject> objects = [];
    private readonly Dictionary<string, IFormCollection> orders = [];
    private readonly Dictionary<string, JsonObject> idempotent = [];
    private readonly TestSite site;
    private LocalWebServer server = null!;

    private FakeStripe(TestSite site) => this.site = site;

    public string Origin => $"http://127.0.0.1:{server.Port}";

    public List<string> Events { get; } = [];

    /// <summary>The number of API requests that could change something.</summary>
    public int Writes { get; private set; }

    public bool IsDown { get; set; }

    /// <summary>An object by its id. Changing it causes no event.</summary>
    public JsonObject this[string id] => objects[id];

    /// <summary>Starts a fake with a site's clock. Call <see cref="Configure"/> before the site starts.</summary>
    public static async Task<FakeStripe> StartAsync(TestSite site)
    {
        var stripe = new FakeStripe(site);
        stripe.server = await LocalWebServer.StartAsync(stripe.RespondAsync);
        return stripe;
    }

    public void Configure(IDictionary<string, string> settings)
    {
        settings["Stripe__ApiUrl"] = settings["Stripe__PageOrigins"] = Origin;
        (settings["Stripe__SecretKey"], settings["Stripe__WebhookSecret"]) = (Key, Secret);
    }

    public List<JsonObject> List(string kind, string field, string? value)
    {
        lock (gate)
            return
            [
                .. objects.Values.Where(one =>
                    (string?)one["object"] == kind && (value is null || (string?)one[field] == value)
                ),
            ];
    }

    public string AddCustomer(string? email) => GetId(Add("cus", "customer", new { email }));

    /// <summary>Adds a monthly subscription of 5 EUR, as another system would.</summary>
    public JsonObject AddSubscription(string customer, string product) =>
        Subscribe(customer, product, 500, "eur", "month", []);

    /// <summary>Completes a checkout, and returns the URL to go back to; null if it is not open.</summary>
    public string? Pay(string url, bool isDebit = false, string? walletEmail = null)
    {
        lock (gate)
        {
            var session = objects[url.Split('/')[^1]];
            if ((string?)session["status"] != "open")
                return null;
            var order = orders[GetId(session)];
            var amount = long.Parse(GetPrice("[unit_amount]"), CultureInfo.InvariantCulture);
            if (order["mode"] == "subscription")
                session["subscription"] = GetId(
                    Subscribe(
                        order["customer"]!,
                        "prod_inline",
                        amount,
                        GetPrice("[currency]"),
                        GetPrice("[recurring][interval]"),
                        ReadMap(order, "subscription_data[metadata]")
                    )
                );
            else
                session["payment_intent"] = Charge(
                    amount,
                    GetPrice("[currency]"),
                    ReadMap(order, "payment_intent_data[metadata]"),
                    isDebit
                );
            session["customer_details"] = new JsonObject { ["email"] = walletEmail };
            Change(
                session,
                "checkout.session.completed",
                new { status = "complete", payment_status = isDebit ? "unpaid" : "paid" }
            );
            return order["success_url"];

            string GetPrice(string name) => order["line_items[0][price_data]" + name]!;
        }
    }

    /// <summary>Lets the bank debit of a checkout arrive, and returns its charge.</summary>
    public JsonObject SettleDebit(string url)
    {
        var session = this[url.Split('/')[^1]];
        var payment = this[(string)session["payment_intent"]!];
        Change(
            payment,
            "payment_intent.succeeded",
            new { status = "succeeded", amount_received = (long)payment["amount"]! }
        );
        Change(session, "checkout.session.async_payment_succeeded", new { payment_status = "paid" });
        return this[(string)payment["latest_charge"]!];
    }

    /// <summary>Sets fields of an object, and queues an event in an older version of the API.</summary>
    public JsonObject Change(JsonObject subject, string type, object fields)
    {
        lock (gate)
        {
            foreach (var (name, value) in ToJson(fields))
                subject[name] = value?.DeepClone();
            Events.Add(
                JsonSerializer.Serialize(
                    new
                    {
                        id = $"evt_{Guid.NewGuid():N}",
                        api_version = "2020-08-27",
                        type,
                        data = new { @object = subject },
                    }
                )
            );
            return subject;
        }
    }

    /// <summary>Delivers the waiting events, and lets a hosted site settle.</summary>
    public async Task DeliverAsync()
    {
        string[] waiting;
        lock (gate)
        {
            waiting = [.. Events];
            Events.Clear();
        }
        foreach (var json in waiting)
            Assert.Equal(200, await SendAsync(json, Sign(json, site.Now)));
        if (site.IsHosted)
            await site.SettleAsync();
    }

    public static string Sign(string json, DateTimeOffset time)
    {
        var signed = Encoding.UTF8.GetBytes($"{time.ToUnixTimeSeconds()}.{json}");
        return $"t={time.ToUnixTimeSeconds()},v1="
            + Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(Secret), signed));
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

    /// <inheritdoc />
    public ValueTask DisposeAsync() => server.DisposeAsync();

    private static string GetId(JsonObject subject) => (string)subject["id"]!;

    private static JsonObject ToJson(object value) => JsonSerializer.SerializeToNode(value)!.AsObject();

    private static JsonObject Fail(string code) =>
        ToJson(
            new
            {
                error = new
                {
                    type = "invalid_request_error",
                    code,
                    message = code,
                },
            }
        );

    private static Dictionary<string, string> ReadMap(IFormCollection form, string name) =>
        form.Where(entry => entry.Key.StartsWith(name + "[", StringComparison.Ordinal))
            .ToDictionary(entry => entry.Key[(name.Length + 1)..^1], entry => entry.Value.ToString());

    private JsonObject Add(string prefix, string kind, object fields)
    {
        var added = ToJson(fields);
        (added["id"], added["object"], added["created"]) = (
            $"{prefix}_{Guid.NewGuid():N}",
            kind,
            site.Now.ToUnixTimeSeconds()
        );
        lock (gate)
            return objects[GetId(added)] = added;
    }

    private JsonObject Subscribe(
        string customer,
        string product,
        long amount,
        string currency,
        string interval,
        Dictionary<string, string> metadata
    )
    {
        var price = new
        {
            product,
            currency,
            unit_amount = amount,
            recurring = new { interval, interval_count = 1 },
        };
        var item = new
        {
            price,
            quantity = 1,
            current_period_end = site.Now.AddMonths(interval == "year" ? 12 : 1).ToUnixTimeSeconds(),
        };
        var subscription = Add(
            "sub",
            "subscription",
            new
            {
                customer,
                metadata,
                items = new { @object = "list", data = new[] { item } },
            }
        );
        Change(Add("in", "invoice", new { customer }), "invoice.paid", new { status = "paid" });
        Change(
            subscription,
            "customer.subscription.created",
            new { status = "incomplete", cancel_at_period_end = false }
        );
        return Change(subscription, "customer.subscription.updated", new { status = "active" });
    }

    private string Charge(long amount, string currency, Dictionary<string, string> metadata, bool isDebit)
    {
        var payment = Add(
            "pi",
            "payment_intent",
            new
            {
                amount,
                currency,
                metadata,
                status = isDebit ? "processing" : "succeeded",
                amount_received = isDebit ? 0 : amount,
            }
        );
        payment["latest_charge"] = GetId(
            Add("ch", "charge", new { payment_intent = GetId(payment), amount_refunded = 0 })
        );
        return GetId(payment);
    }

    private async Task RespondAsync(HttpContext context)
    {
        var request = context.Request;
        var form = request.HasFormContentType ? await request.ReadFormAsync() : FormCollection.Empty;
        IResult result;
        lock (gate)
            result = request.Path.StartsWithSegments("/v1") ? Call(request, form) : ShowPage(request);
        await result.ExecuteAsync(context);
    }

    private IResult ShowPage(HttpRequest request)
    {
        if (!orders.TryGetValue(request.Path.Value![1..], out var order))
            return Results.NotFound();
        var (button, back) = order.ContainsKey("mode") ? ("Pay", order["cancel_url"]) : ("Cancel", order["return_url"]);
        if (request.Method == "GET")
            return Results.Content(
                $"""
                <!doctype html><html lang="en"><title>Fake Stripe</title><link rel="icon" href="data:,">
                <form method="post"><button>{button}</button></form><a href="{back}">Back</a>
                """,
                "text/html"
            );
        if (button == "Pay")
            return Pay(request.Path) is { } success ? Results.Redirect(success) : Results.StatusCode(410);
        foreach (var one in List("subscription", "customer", order["customer"]))
            Change(
                one,
                "customer.subscription.updated",
                new { cancel_at = one["items"]!["data"]![0]!["current_period_end"] }
            );
        return Results.Redirect(back!);
    }

    private IResult Call(HttpRequest request, IFormCollection form)
    {
        request.HttpContext.Response.Headers["Stripe-Should-Retry"] = "false";
        if (IsDown)
            return Results.Json(new { error = new { type = "api_error" } }, statusCode: 500);
        if (
            request.Headers.Authorization != "Bearer " + Key
            || !request.Headers.ContainsKey("Stripe-Version")
            || request.Headers.ContainsKey("X-Stripe-Client-Telemetry")
        )
            return Results.Json(Fail("unexpected_headers"), statusCode: 401);
        Writes += request.Method == "GET" ? 0 : 1;
        var reply = request.Headers["Idempotency-Key"] is [{ } key]
            ? idempotent[key] = idempotent.GetValueOrDefault(key) ?? Route(request, form)
            : Route(request, form);
        return Results.Text(
            reply.ToJsonString(),
            "application/json",
            statusCode: reply.ContainsKey("error") ? 400 : 200
        );
    }

    private JsonObject Route(HttpRequest request, IFormCollection form)
    {
        var query = request.Query;
        var customer = (string?)query["customer"] ?? form["customer"];
        if (customer is not null && !objects.ContainsKey(customer))
            return Fail("resource_missing");
        return (request.Method, request.Path.Value!.Split('/')[2..]) switch
        {
            (_, ["customers" or "subscriptions" or "payment_intents", var id]) when !objects.ContainsKey(id) => Fail(
                "resource_missing"
            ),
            ("GET", ["customers" or "payment_intents", var id]) => Expand(
                objects[id],
                query["expand[0]"] == "latest_charge"
            ),
            ("POST", ["customers"]) => objects[AddCustomer(form["email"])],
            ("POST", ["customers", var id]) => Change(
                objects[id],
                "customer.updated",
                new { email = form["email"].ToString() }
            ),
            ("GET", ["subscriptions"]) => Page("subscription", one => (string?)one["status"] != "canceled"),
            ("DELETE", ["subscriptions", var id]) => Change(
                objects[id],
                "customer.subscription.deleted",
                new { status = "canceled" }
            ),
            ("GET", ["payment_intents"]) => Page("payment_intent", one =>
                (long)one["created"]! >= long.Parse(query["created[gte]"]!, CultureInfo.InvariantCulture)
            ),
            ("GET", ["checkout", "sessions"]) => Page("checkout.session", one =>
                (string?)one["status"] == query["status"]
            ),
            ("POST", ["checkout", "sessions"]) when IsValidCheckout(form) => Open("cs", "checkout.session", form),
            ("POST", ["checkout", "sessions", var id, "expire"]) when (string?)objects[id]["status"] == "open" =>
                Change(objects[id], "checkout.session.expired", new { status = "expired" }),
            ("POST", ["billing_portal", "sessions"]) when customer is not null => Open(
                "bps",
                "billing_portal.session",
                form
            ),
            _ => Fail("parameter_invalid"),
        };

        JsonObject Page(string kind, Func<JsonObject, bool> matches)
        {
            var all = List(kind, "customer", customer);
            all.Reverse();
            var rest = all.Skip(all.FindIndex(one => GetId(one) == query["starting_after"]) + 1)
                .Where(matches)
                .ToList();
            var data = rest.Take(PageSize).Select(one => Expand(one, query["expand[0]"] == "data.latest_charge"));
            return ToJson(
                new
                {
                    @object = "list",
                    data,
                    has_more = rest.Count > PageSize,
                }
            );
        }
    }

    private static bool IsValidCheckout(IFormCollection form)
    {
        var isRecurring = form["mode"] == "subscription";
        return form.All(entry => entry.Value != "")
            && form.ContainsKey("success_url")
            && form.ContainsKey("line_items[0][price_data][product_data][name]")
            && form.ContainsKey("line_items[0][price_data][recurring][interval]") == isRecurring
            && ReadMap(form, isRecurring ? "payment_intent_data" : "subscription_data").Count == 0;
    }

    private JsonObject Open(string prefix, string kind, IFormCollection form)
    {
        var session = Add(
            prefix,
            kind,
            new
            {
                status = "open",
                customer = (string?)form["customer"],
                metadata = ReadMap(form, "metadata"),
            }
        );
        (session["url"], orders[GetId(session)]) = ($"{Origin}/{GetId(session)}", form);
        return session;
    }

    private JsonObject Expand(JsonObject subject, bool hasCharge)
    {
        var copy = subject.DeepClone().AsObject();
        if (hasCharge)
            copy["latest_charge"] = objects[(string)subject["latest_charge"]!].DeepClone();
        return copy;
    }
}
