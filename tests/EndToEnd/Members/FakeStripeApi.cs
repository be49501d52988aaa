using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Rendering.Views;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>A stateful stand-in on loopback for the part of Stripe that the site uses.</summary>
public class FakeStripeApi(Func<DateTimeOffset> clock) : FakeStripePages(clock), IAsyncDisposable
{
    // Far below Stripe's 100, so that a caller who reads only one page fails.
    private const int PageSize = 5;

    private readonly Dictionary<string, JsonObject> idempotent = [];
    private readonly HashSet<string> deviations = [];
    private LocalWebServer server = null!;

    /// <summary>The number of API requests that could change something.</summary>
    public int Writes { get; private set; }

    public bool IsDown { get; set; }

    /// <summary>A path that the key has no permission for.</summary>
    public string? ForbiddenPath { get; set; }

    /// <summary>Starts an account that is set up for a site as the manual says.</summary>
    public async Task ListenAsync(Uri site)
    {
        Add(
            "we",
            "webhook_endpoint",
            new
            {
                url = new Uri(site, "/_account/stripe"),
                status = "enabled",
                enabled_events = "*".Split(),
            }
        );
        Add(
            "bpc",
            "billing_portal.configuration",
            new
            {
                is_default = true,
                active = true,
                features = new { subscription_cancel = new { enabled = true } },
            }
        );
        server = await LocalWebServer.StartAsync(RespondAsync);
        Origin = $"http://127.0.0.1:{server.Port}";
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await server.DisposeAsync();
        GC.SuppressFinalize(this);
        Assert.Empty(deviations);
    }

    private async Task RespondAsync(HttpContext context)
    {
        var request = context.Request;
        var form = request.HasFormContentType ? await request.ReadFormAsync() : FormCollection.Empty;
        IResult result;
        lock (Gate)
            result = request.Path.StartsWithSegments("/v1") ? Call(request, form) : ShowPage(request);
        await result.ExecuteAsync(context);
    }

    private IResult Call(HttpRequest request, IFormCollection form)
    {
        request.HttpContext.Response.Headers["Stripe-Should-Retry"] = "false";
        if (IsDown)
            return Results.Json(new { error = new { type = "api_error" } }, statusCode: 500);
        string[] keys = [Key, RestrictedKey, ReadOnlyKey];
        if (
            !keys.Contains(request.Headers.Authorization.ToString().Replace("Bearer ", ""))
            || !request.Headers.ContainsKey("Stripe-Version")
            || request.Headers.ContainsKey("X-Stripe-Client-Telemetry")
        )
            return Results.Json(Fail("unexpected_headers"), statusCode: 401);
        var isReadOnly = request.Headers.Authorization == "Bearer " + ReadOnlyKey;
        if (request.Path.Value == ForbiddenPath || (isReadOnly && request.Method != "GET"))
            return Results.Json(Fail("more_permissions_required"), statusCode: 403);
        if (form.Any(field => field.Key.Contains("metadata") && field.Value.ToString().Length > 500))
            return Results.Json(Fail("parameter_invalid"), statusCode: 400);
        Writes += request.Method == "GET" ? 0 : 1;
        var reply = request.Headers["Idempotency-Key"] is [{ } key]
            ? idempotent[key] = idempotent.GetValueOrDefault(key) ?? Route(request, form)
            : Route(request, form);
        deviations.UnionWith(StripeSpecification.Check(request, form, reply));
        return Results.Text(
            reply.ToJsonString(),
            "application/json",
            statusCode: reply.ContainsKey("error") ? 400 : 200
        );
    }

    private JsonObject Route(HttpRequest request, IFormCollection form)
    {
        var customer = (string?)request.Query["customer"] ?? form["customer"];
        if (customer is not null && (!Objects.TryGetValue(customer, out var known) || known.ContainsKey("deleted")))
            return Fail("resource_missing");
        return (request.Method, request.Path.Value!.Split('/')[2..]) switch
        {
            ("GET", ["account"]) => ToJson(new { @object = "account", country = "DE" }),
            ("GET", ["country_specs", "DE"]) => ToJson(
                new { @object = "country_spec", supported_payment_currencies = "eur usd jpy".Split() }
            ),
            ("GET", ([_] or ["checkout" or "billing_portal", _]) and var path) => ListPage(
                string.Join('.', path)[..^1],
                request.Query
            ),
            ("GET", ["customers", "search"]) => Search(request.Query["query"].ToString().Split('"')[1]),
            (_, ["checkout" or "billing_portal", _, var id, ..]) when !Objects.ContainsKey(id) => Fail(
                "resource_missing"
            ),
            ("POST", ["checkout", "sessions"]) => OpenCheckout(form),
            ("POST", ["checkout", "sessions", var id, "expire"]) when (string?)Objects[id]["status"] == "open" =>
                Change(Objects[id], "checkout.session.expired", new { status = "expired" }),
            ("POST", ["billing_portal", "sessions"]) when customer is not null => OpenPortal(form),
            ("POST", ["billing_portal", "configurations"]) => CreatePortal(form),
            ("POST", ["webhook_endpoints"]) => Add(
                "we",
                "webhook_endpoint",
                new
                {
                    url = form["url"].ToString(),
                    description = form["description"].ToString(),
                    status = "enabled",
                    secret = Secret,
                    enabled_events = form.Where(field =>
                            field.Key.StartsWith("enabled_events", StringComparison.Ordinal)
                        )
                        .Select(field => field.Value.ToString()),
                }
            ),
            ("DELETE", ["webhook_endpoints", var id]) when Objects.Remove(id, out var removed) => removed,
            (_, [_, var id]) when !Objects.ContainsKey(id) => Fail("resource_missing"),
            ("GET", [_, var id]) => Expand(Objects[id], request.Query["expand[0]"]),
            ("POST", ["customers"]) => Objects[AddCustomer(form["email"])],
            ("POST", ["customers", var id]) => Change(
                Objects[id],
                "customer.updated",
                new { email = form["email"].ToString() }
            ),
            ("POST", ["products"]) when Objects.ContainsKey(form["id"]!) => Fail("resource_already_exists"),
            ("POST", ["products"]) => Add(
                "prod",
                "product",
                new
                {
                    id = (string?)form["id"],
                    name = (string?)form["name"],
                    active = true,
                }
            ),
            ("POST", ["products", var id]) => Change(
                Objects[id],
                "product.updated",
                new { name = (string?)form["name"], active = true }
            ),
            ("POST", ["prices"]) when HasProduct(form["product"]!) => Change(
                AddPrice(
                    form["product"]!,
                    ToNumber(form["unit_amount"]),
                    form["currency"]!,
                    form["recurring[interval]"]!
                ),
                "price.created",
                new { lookup_key = (string?)form["lookup_key"], tax_behavior = (string?)form["tax_behavior"] }
            ),
            ("POST", ["subscriptions", var id]) when IsFlag(form["items[0][deleted]"], true) => RemoveItem(
                Objects[id],
                form["items[0][id]"]!
            ),
            ("POST", ["subscriptions", var id]) when form.ContainsKey("items[0][price]") => SwapPrice(
                Objects[id],
                form
            ),
            ("POST", ["subscriptions", var id]) when IsFlag(form["cancel_at_period_end"], true) => StopRenewal(
                Objects[id]
            ),
            ("POST", ["subscription_schedules", var id, "release"]) => ReleaseSchedule(id),
            ("DELETE", ["subscriptions", var id]) => Cancel(Objects[id]),
            _ => Fail("parameter_invalid"),
        };
    }

    private JsonObject Search(string email)
    {
        var data = List("customer").Where(one => $"{one["email"]}".Contains(email, StringComparison.OrdinalIgnoreCase));
        return ToJson(
            new
            {
                @object = "search_result",
                data,
                has_more = false,
            }
        );
    }

    // Another system's products exist here only through their prices.
    private bool HasProduct(string id) =>
        Objects.ContainsKey(id) || List("price", "product", id).Exists(price => (bool)price["active"]!);

    // Stripe bills at once if the period changes, prorates unless told not to, and resets a missing quantity.
    private JsonObject SwapPrice(JsonObject subscription, IFormCollection form)
    {
        var item = GetItem(subscription);
        var price = Objects[form["items[0][price]"]!];
        item["quantity"] = ToNumber((string?)form["items[0][quantity]"] ?? "1");
        if (
            form["proration_behavior"] == "none"
            && JsonNode.DeepEquals(price["recurring"], item["price"]!["recurring"])
        )
            item["price"] = price.DeepClone();
        else
            ChangePrice(subscription, price, "paid");
        return Change(subscription, Updated, new { });
    }

    // Stripe rejects it under a schedule, before the first payment, and after the end.
    private JsonObject StopRenewal(JsonObject subscription)
    {
        if (subscription["schedule"] is not null || (string?)subscription["status"] is "incomplete" or "canceled")
            return Fail("parameter_invalid");
        var end = GetItem(subscription)["current_period_end"];
        return Change(subscription, Updated, new { cancel_at_period_end = true, cancel_at = end });
    }

    private JsonObject ReleaseSchedule(string id)
    {
        List("subscription", "schedule", id).Single()["schedule"] = null;
        return ToJson(
            new
            {
                id,
                @object = "subscription_schedule",
                status = "released",
            }
        );
    }

    private JsonObject RemoveItem(JsonObject subscription, string id)
    {
        subscription["items"]!["data"]!.AsArray().RemoveAll(item => GetId(item!) == id);
        return Change(subscription, Updated, new { });
    }

    private JsonObject CreatePortal(IFormCollection form)
    {
        var features = new
        {
            subscription_cancel = new { enabled = IsFlag(form["features[subscription_cancel][enabled]"], true) },
        };
        var portal = Add(
            "bpc",
            "billing_portal.configuration",
            new
            {
                active = true,
                is_default = false,
                features,
                metadata = ReadMap(form, "metadata"),
            }
        );
        Orders[GetId(portal)] = form;
        return portal;
    }

    private JsonObject ListPage(string kind, IQueryCollection query)
    {
        var all = List(kind);
        all.Reverse();
        var rest = all.Skip(all.FindIndex(one => GetId(one) == query["starting_after"]) + 1)
            .Where(one => query.ContainsKey("status") || (string?)one["status"] != "canceled")
            .Where(one => query.All(filter => Matches(one, filter.Key, filter.Value!)))
            .ToList();
        // An address can have many customers, and the site reads one page of 100 of them.
        var size = kind == "customer" ? (int)ToNumber(query["limit"]) : PageSize;
        return ToJson(
            new
            {
                @object = "list",
                data = rest.Take(size).Select(one => Expand(Expand(one, query["expand[0]"]), query["expand[1]"])),
                has_more = rest.Count > size,
            }
        );
    }

    private static bool Matches(JsonObject one, string filter, string value) =>
        filter switch
        {
            "limit" or "starting_after" or "expand[0]" or "expand[1]" or "payment[type]" => true,
            "status" when value == "all" => true,
            "active" => IsFlag(value, (bool)one["active"]!),
            "created[gte]" => (long)one["created"]! >= ToNumber(value),
            "lookup_keys[0]" => (string?)one["lookup_key"] == value,
            "subscription" => (string?)one["parent"]!["subscription_details"]!["subscription"] == value,
            "payment[payment_intent]" => (string?)one["payment"]!["payment_intent"] == value,
            _ => (string?)one[filter] == value,
        };

    private JsonObject Expand(JsonObject subject, string? path)
    {
        var copy = subject.DeepClone().AsObject();
        if (path?.Split('.')[^1] is { } field && subject[field] is { } id)
            copy[field] = this[id].DeepClone();
        return copy;
    }
}
