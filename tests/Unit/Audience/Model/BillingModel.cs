using System.Text.Json.Nodes;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;
using Broadsheet.Tests.EndToEnd.Members;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience.Model;

/// <summary>Runs steps on a site, and judges it by Stripe's invoices alone.</summary>
internal sealed class BillingModel(BillingSite billing)
{
    public const int Readers = 4;

    // Stripe has no address for this reader's old customer, so only an import can link it.
    private const int Nameless = 3;
    private const string Coffee = "prod_coffee";

    private static readonly string[] Plans = ["supporter.month", "supporter.year", "patron.month", "patron.year"];

    private readonly List<string> tabs = [];
    private readonly List<string> seenEvents = [];
    private readonly Dictionary<string, int> owners = [];
    private readonly HashSet<int> erased = [];
    private IReadOnlyList<Member> savedMembers = [];
    private IReadOnlyList<Reader> savedReaders = [];
    private string file = BillingSite.Header;

    public enum Act
    {
        Order,
        PayTab,
        Buy,
        BuyByDebit,
        Settle,
        Cancel,
        Dispute,
        Pass,
        Deliver,
        LoseEvents,
        Import,
        BackUp,
        Restore,
        Erase,
        Check,
    }

    private ModelSite Site => billing.Site;

    private FakeStripeApi Stripe => billing.Stripe;

    private long Now => Site.Time.Now().ToUnixTimeSeconds();

    public async Task RunAsync(IEnumerable<Step> steps)
    {
        AddGhostMembers();
        await billing.ReconcileAsync();
        foreach (var step in steps)
            await RunAsync(step);
        await CheckAsync();
    }

    private static string GetProduct(JsonObject subscription) =>
        (string)FakeStripeApi.GetItem(subscription)["price"]!["product"]!;

    private static string ToTier(string product) =>
        product == BillingSite.GhostProduct ? "supporter" : product.Split('_')[^1];

    // Reader 0 is new. Ghost exports the wrong one of reader 1's customers, and reader 2 pays twice.
    private void AddGhostMembers()
    {
        string[] exported =
        [
            Add(1, ModelSite.GetAddress(1), Coffee),
            Add(2, ModelSite.GetAddress(2)),
            Add(Nameless, null),
        ];
        Add(1, ModelSite.GetAddress(1).ToUpperInvariant());
        Add(2, ModelSite.GetAddress(2));
        file += string.Join('\n', exported.Select(id => $"{ModelSite.GetAddress(owners[id])},true,,{id},Supporter"));

        string Add(int reader, string? email, string product = BillingSite.GhostProduct)
        {
            var id = Stripe.AddCustomer(email);
            owners[id] = reader;
            Stripe.AddSubscription(id, product);
            return id;
        }
    }

    private async Task RunAsync(Step step)
    {
        var subscription = ListRunning(step.Reader).LastOrDefault();
        var invoiceStatus = subscription is null ? null : (string?)Stripe[subscription["latest_invoice"]]["status"];
        switch (step.Act)
        {
            case Act.Order or Act.Buy or Act.BuyByDebit:
                await OrderAsync(step);
                break;
            case Act.PayTab when tabs.Count > 0:
                Stripe.Pay(tabs[step.Choice % tabs.Count]);
                tabs.RemoveAt(step.Choice % tabs.Count);
                break;
            case Act.Settle when invoiceStatus == "open":
                Stripe.SettleInvoice(subscription!, isPaid: step.Choice == 0);
                break;
            case Act.Cancel when subscription is not null:
                Stripe.Change(subscription, FakeStripeApi.Updated, new { cancel_at_period_end = step.Choice > 0 });
                break;
            case Act.Dispute when invoiceStatus == "paid":
                Stripe.Dispute(subscription!);
                break;
            case Act.Pass:
                Site.Time.Advance(TimeSpan.FromDays(1 + 11 * step.Choice));
                Stripe.Renew(one => one == subscription);
                break;
            case Act.Deliver:
                // Reversed, with some that were delivered or lost before.
                var count = Stripe.Events.Count + 2 * step.Choice;
                seenEvents.AddRange(Stripe.TakeEvents());
                await billing.DeliverAsync(seenEvents.TakeLast(count).Reverse());
                break;
            case Act.LoseEvents:
                seenEvents.AddRange(Stripe.TakeEvents());
                break;
            case Act.Import:
                await billing.ImportAsync(file);
                break;
            case Act.BackUp:
                savedMembers = await Site.Get<DocumentCollection<Member>>().ScanAsync(default);
                savedReaders = await Site.Get<DocumentCollection<Reader>>().ScanAsync(default);
                break;
            case Act.Restore:
                await RestoreAsync();
                break;
            case Act.Erase:
                if (await billing.EraseAsync(ModelSite.GetAddress(step.Reader)) is null)
                    erased.Add(step.Reader);
                break;
            case Act.Check:
                await CheckAsync();
                break;
        }
    }

    private async Task OrderAsync(Step step)
    {
        erased.Remove(step.Reader);
        if ((await billing.OrderAsync(ModelSite.GetAddress(step.Reader), Plans[step.Choice]))?.Url is not { } url)
            return;
        owners[Stripe.GetOrder(url)["customer"]!] = step.Reader;
        if (step.Act == Act.Order)
            tabs.Add(url);
        else
            Stripe.Pay(url, isDebit: step.Act == Act.BuyByDebit);
    }

    private async Task RestoreAsync()
    {
        await ClearAsync<Member>();
        await ClearAsync<Reader>();
        await ClearAsync<UnlinkedCustomer>();
        await ClearAsync<StripeHint>();
        await ClearAsync<Marker>();
        await Site.Get<RestoreHold>().BeginAsync(default);
        foreach (var member in savedMembers)
            await Site.Get<Reconciler>().RestoreAsync(member, default);
        foreach (var reader in savedReaders)
            await Site.Get<AccountMerger>().RestoreAsync(reader, default);

        Task ClearAsync<T>()
            where T : class, IDocument =>
            Site.Get<DocumentCollection<T>>().RemoveAsync(new DocumentQuery<T> { IsScan = true }, default);
    }

    private List<JsonObject> ListRunning(int reader) =>
        Stripe
            .List("subscription")
            .FindAll(one =>
                owners[(string)one["customer"]!] == reader
                && (string?)one["status"] != "canceled"
                && GetProduct(one) != Coffee
            );

    private IEnumerable<JsonObject> ListInvoices(JsonObject subscription) =>
        Stripe
            .List("invoice")
            .Where(invoice =>
                (string?)invoice["parent"]!["subscription_details"]!["subscription"]
                == FakeStripeApi.GetId(subscription)
            );

    private async Task CheckAsync()
    {
        if (await Site.Get<RestoreHold>().IsOnAsync(default))
        {
            await Site.Get<Reconciler>().RequestRecoveryAsync(default);
            await Site.Get<RestoreHold>().ReleaseAsync(default);
        }
        await billing.ReconcileAsync();
        var listed = (await billing.ListAttentionAsync()).ToLookup(found => found.Subscription, found => found.Kind);
        Assert.True(
            Stripe.List("subscription", "status", "canceled").All(one => GetProduct(one) != Coffee),
            "Another product was cancelled."
        );
        for (var reader = 0; reader < Readers; reader++)
            Check(reader, await billing.FindAsync(ModelSite.GetAddress(reader)), listed);
    }

    private void Check(int reader, Member? member, ILookup<string?, DiscrepancyKind> listed)
    {
        var running = ListRunning(reader);
        var traceable = running.FindAll(one => Stripe[one["customer"]]["email"] is not null);
        Assert.False(
            traceable.Count > 1 && traceable.Exists(one => one["metadata"]!.AsObject().Count > 0),
            $"Reader {reader} was sold a second membership."
        );
        Assert.False(erased.Contains(reader) && traceable.Count > 0, $"Reader {reader} is erased and billed.");

        var tiers = member?.ListTiers(Site.Time.Now()) ?? [];
        var covered = running.SelectMany(ListInvoices).Select(FindCoveredTier).ToList();
        Assert.True(tiers.All(covered.Contains), $"Reader {reader} has access without payment.");

        var own = running.FindAll(one => !listed[FakeStripeApi.GetId(one)].Contains(DiscrepancyKind.NoMember));
        Assert.False(
            member is not null && traceable.Except(own).Any(),
            $"Reader {reader} has an account and a subscription without one."
        );
        var renewing = own.FindAll(one => !(bool)one["cancel_at_period_end"]!);
        foreach (var one in own)
        {
            var kinds = listed[FakeStripeApi.GetId(one)].ToList();
            var status = (string?)Stripe[one["latest_invoice"]]["status"];
            var hasAccess = tiers.Contains(ToTier(GetProduct(one)));
            Assert.True(hasAccess || status != "paid", $"Reader {reader} pays without access.");
            if (!hasAccess || status == "void" || (string?)one["status"] == "past_due")
                Assert.Contains(DiscrepancyKind.Overdue, kinds);
            Assert.Equal(renewing.Count > 1 && renewing.Contains(one), kinds.Contains(DiscrepancyKind.PayingTwice));
            if (ListInvoices(one).Any(IsRecentlyDisputed))
                Assert.Contains(DiscrepancyKind.Disputed, kinds);
        }
    }

    // A paid invoice covers its period, and an open one three weeks.
    private string? FindCoveredTier(JsonObject invoice)
    {
        var line = invoice["lines"]!["data"]!.AsArray()[^1]!;
        var end = (string?)invoice["status"] switch
        {
            "paid" => (long)line["period"]!["end"]!,
            "open" => (long)invoice["created"]! + 21 * 86_400,
            _ => 0,
        };
        return end >= Now ? ToTier((string)line["pricing"]!["price_details"]!["product"]!) : null;
    }

    private bool IsRecentlyDisputed(JsonObject invoice)
    {
        var payment = (string?)
            Stripe.List("invoice_payment", "invoice", FakeStripeApi.GetId(invoice))[0]["payment"]!["payment_intent"];
        return Stripe
            .List("dispute", "payment_intent", payment)
            .Exists(dispute => Now - (long)dispute["created"]! < 179 * 86_400);
    }

    /// <summary>An act for a reader. <paramref name="Choice"/>, from 0 to 3, picks its plan, tab or length.</summary>
    public sealed record Step(Act Act, int Reader, int Choice);
}
