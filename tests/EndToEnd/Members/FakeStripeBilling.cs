using System.Text.Json.Nodes;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>Subscriptions with their invoices, delayed payments, prorations and disputes.</summary>
public abstract class FakeStripeBilling(Func<DateTimeOffset> clock) : FakeStripeObjects(clock)
{
    public const string Updated = "customer.subscription.updated";

    public static JsonNode GetItem(JsonObject subscription) => subscription["items"]!["data"]![0]!;

    /// <summary>Adds a monthly subscription of 5 EUR, as another system would.</summary>
    public JsonObject AddSubscription(string customer, string product) =>
        Subscribe(customer, AddPrice(product, 500, "eur", "month"), [], "paid");

    public JsonObject AddPrice(string product, long amount, string currency, string interval) =>
        Add(
            "price",
            "price",
            new
            {
                product,
                currency,
                active = true,
                unit_amount = amount,
                tax_behavior = "unspecified",
                recurring = new { interval, interval_count = 1 },
            }
        );

    public JsonObject Cancel(JsonObject subscription) =>
        Change(subscription, "customer.subscription.deleted", new { status = "canceled" });

    /// <summary>
    /// Begins the periods that are due. A declined card leaves the invoice open, and the period moves on.
    /// </summary>
    public void Renew(Func<JsonObject, bool>? isDeclined = null)
    {
        lock (Gate)
            foreach (var subscription in List("subscription"))
                while (
                    (string?)subscription["status"] != "canceled"
                    && (long)GetItem(subscription)["current_period_end"]! <= Now
                )
                    BeginPeriod(subscription, isDeclined?.Invoke(subscription) == true);
    }

    /// <summary>Ends an open invoice. A failed bank debit voids it and leaves the subscription active.</summary>
    public void SettleInvoice(JsonObject subscription, bool isPaid)
    {
        Change(
            this[subscription["latest_invoice"]],
            isPaid ? "invoice.paid" : "invoice.voided",
            new { status = isPaid ? "paid" : "void" }
        );
        if ((string?)subscription["status"] == "past_due")
            Change(subscription, Updated, new { status = "active" });
    }

    /// <summary>Disputes a payment, or the last one of a subscription, which goes on.</summary>
    public JsonObject Dispute(JsonObject subject)
    {
        var payment = subject["latest_invoice"] is { } invoice
            ? this[List("invoice_payment", "invoice", (string?)invoice)[0]["payment"]!["payment_intent"]]
            : subject;
        this[payment["latest_charge"]]["disputed"] = true;
        var dispute = Add("du", "dispute", new { payment_intent = GetId(payment), charge = payment["latest_charge"] });
        return Change(dispute, "charge.dispute.created", new { status = "needs_response" });
    }

    /// <summary>
    /// Invoices another price at once. If the card is declined, the plan stays and the invoice is voided.
    /// </summary>
    protected void ChangePrice(JsonObject subscription, JsonObject price, string invoiceStatus)
    {
        var item = GetItem(subscription);
        var change = Prorate(subscription, price);
        Bill(subscription, price, "subscription_update", invoiceStatus, change);
        if (invoiceStatus != "void")
        {
            if (change.End != (long)item["current_period_end"]!)
                item["current_period_start"] = Now;
            item["current_period_end"] = change.End;
            item["price"] = price.DeepClone();
        }
        Change(subscription, Updated, new { });
    }

    // Unused time is credited. The same interval keeps the renewal's date, and another begins a new period.
    protected Cost Prorate(JsonObject subscription, JsonObject price)
    {
        var item = GetItem(subscription);
        var end = (long)item["current_period_end"]!;
        if ((string?)subscription["status"] == "trialing")
            return new(0, end);
        var left = (double)(end - Now) / (end - (long)item["current_period_start"]!);
        var credit = (long)Math.Round(left * (long)item["price"]!["unit_amount"]!);
        return JsonNode.DeepEquals(price["recurring"], item["price"]!["recurring"])
            ? new((long)Math.Round(left * (long)price["unit_amount"]!), end, credit)
            : GetCost(price, Now) with
            {
                Credit = credit,
            };
    }

    private static Cost GetCost(JsonNode price, long start)
    {
        var months = (string?)price["recurring"]!["interval"] == "year" ? 12 : 1;
        return new(
            (long)price["unit_amount"]!,
            DateTimeOffset.FromUnixTimeSeconds(start).AddMonths(months).ToUnixTimeSeconds()
        );
    }

    protected JsonObject Subscribe(
        string customer,
        JsonObject price,
        Dictionary<string, string> metadata,
        string invoiceStatus,
        long trialDays = 0
    )
    {
        var cost = trialDays > 0 ? new(0, Now + trialDays * 86_400) : GetCost(price, Now);
        var item = Add(
            "si",
            "subscription_item",
            new
            {
                price,
                quantity = 1,
                current_period_start = Now,
                current_period_end = cost.End,
            }
        );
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
        this[customer]["currency"] = (string?)price["currency"];
        Bill(subscription, price, "subscription_create", invoiceStatus, cost);
        Change(
            subscription,
            "customer.subscription.created",
            new { status = "incomplete", cancel_at_period_end = false }
        );
        return Change(subscription, Updated, new { status = trialDays > 0 ? "trialing" : "active" });
    }

    private void BeginPeriod(JsonObject subscription, bool isDeclined)
    {
        if (subscription["cancel_at"] is not null || (bool)subscription["cancel_at_period_end"]!)
        {
            Cancel(subscription);
            return;
        }
        var item = GetItem(subscription);
        var start = (long)item["current_period_end"]!;
        var cost = GetCost(item["price"]!, start);
        item["current_period_start"] = start;
        item["current_period_end"] = cost.End;
        var status = isDeclined ? "open" : "paid";
        Bill(
            subscription,
            item["price"]!,
            "subscription_cycle",
            subscription["pause_collection"] is null ? status : "void",
            cost
        )["created"] = start;
        Change(subscription, Updated, new { status = isDeclined ? "past_due" : "active" });
    }

    private JsonObject Bill(JsonObject subscription, JsonNode price, string reason, string status, Cost cost)
    {
        var total = cost.Amount - cost.Credit;
        object[] lines = [CreateLine(-cost.Credit, GetItem(subscription)["price"]!), CreateLine(cost.Amount, price)];
        var invoice = Add(
            "in",
            "invoice",
            new
            {
                customer = subscription["customer"],
                billing_reason = reason,
                total,
                parent = new { subscription_details = new { subscription = GetId(subscription) } },
                lines = new { @object = "list", data = lines.Skip(cost.Credit == 0 ? 1 : 0) },
            }
        );
        var payment = Charge(total, (string)price["currency"]!, [], isDebit: status != "paid");
        this[payment]["customer"] = (string?)subscription["customer"];
        Add(
            "inpay",
            "invoice_payment",
            new { invoice = GetId(invoice), payment = new { type = "payment_intent", payment_intent = payment } }
        );
        subscription["latest_invoice"] = GetId(invoice);
        return Change(
            invoice,
            status == "paid" ? "invoice.paid" : "invoice.finalized",
            new { status = total > 0 ? status : "paid" }
        );

        object CreateLine(long amount, JsonNode of) =>
            new
            {
                amount,
                period = new { start = Now, end = cost.End },
                pricing = new { price_details = new { price = GetId(of), product = of["product"] } },
            };
    }

    protected string Charge(long amount, string currency, Dictionary<string, string> metadata, bool isDebit)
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

    protected sealed record Cost(long Amount, long End, long Credit = 0);
}
