using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Audience.Desk;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Broadsheet.Tests.EndToEnd.Members;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience.Model;

/// <summary>A <see cref="ModelSite"/> that sells two tiers through the fake of Stripe.</summary>
internal sealed class BillingSite(ModelSite site, FakeStripeApi stripe) : IAsyncDisposable
{
    public const string GhostProduct = "prod_ghost";
    public const string Header = "email,subscribed_to_emails,complimentary_plan,stripe_customer_id,tiers\n";

    public ModelSite Site => site;

    public FakeStripeApi Stripe => stripe;

    public AttentionDesk Desk => site.Get<AttentionDesk>();

    public static async Task<BillingSite> StartAsync()
    {
        var site = new ModelSite();
        var stripe = new FakeStripeApi(site.Time.GetUtcNow);
        await stripe.ListenAsync(new(site.Settings.Address));
        site.StripeSettings.ApiUrl = stripe.Origin;
        site.StripeSettings.SecretKey = FakeStripeApi.Key;
        site.StripeSettings.WebhookSecret = FakeStripeApi.Secret;
        site.Settings.Tiers =
        [
            new()
            {
                Id = "supporter",
                Name = "Supporter",
                Currency = "EUR",
                MonthlyPrice = 500,
                YearlyPrice = 4800,
                StripeProducts = [GhostProduct],
            },
            new()
            {
                Id = "patron",
                Name = "Patron",
                Currency = "EUR",
                MonthlyPrice = 1500,
                YearlyPrice = 15_000,
            },
        ];
        return new(site, stripe);
    }

    public Task<Member?> FindAsync(string email) => site.Get<MemberStore>().FindByReaderAsync(Reader.DeriveId(email));

    public Task<Member> JoinAsync(string email) => site.Get<MemberStore>().EnsureAsync(email, "en");

    public async Task<string> ReadTiersAsync(string email) =>
        string.Join(' ', (await FindAsync(email))?.ListTiers(site.Time.Now()) ?? []);

    /// <summary>Orders a plan. Null if Stripe is down or the site is on hold.</summary>
    public Task<SaleOutcome?> OrderAsync(string email, string planId = "supporter.month", bool isConfirmed = true)
    {
        var plan = MemberPlan.Find(site.Settings.Tiers, planId)!;
        return OrderAsync(
            email,
            new CheckoutOrder(plan.Tier.Name, plan, plan.Price, plan.Interval, "/paid", "/back")
            {
                IsConfirmed = isConfirmed,
            }
        );
    }

    public async Task<SaleOutcome?> OrderAsync(string email, CheckoutOrder order) =>
        (await site.Get<SubscriptionSeller>().SellAsync((await JoinAsync(email)).Id, email, order)).Value;

    /// <summary>Orders and pays, and returns the account's newest subscription at Stripe.</summary>
    public async Task<JsonObject> BuyAsync(string email, string planId = "supporter.month", bool isDebit = false)
    {
        Assert.NotNull(stripe.Pay((await OrderAsync(email, planId))!.Url!, isDebit));
        await DeliverAsync();
        return stripe.List("subscription")[^1];
    }

    public async Task DeliverAsync(IEnumerable<string>? events = null)
    {
        foreach (var json in events ?? stripe.TakeEvents())
        {
            var request = new DefaultHttpContext().Request;
            request.Body = new MemoryStream(Encoding.UTF8.GetBytes(json));
            request.Headers["Stripe-Signature"] = FakeStripeApi.Sign(json, site.Time.Now());
            Assert.Equal(Results.Ok(), await site.Get<StripeWebhook>().ReadAsync(request));
        }
        await site.Get<StripeSync>().RunAsync(default);
    }

    /// <summary>Compares everything, as each night. Waiting events stay undelivered.</summary>
    public async Task ReconcileAsync()
    {
        await site.Get<Reconciler>().RequestAsync();
        await site.Get<Reconciler>().RunAsync(default);
        await DeliverAsync([]);
    }

    public async Task PassAsync(int days, bool isDeclined = false)
    {
        site.Time.Advance(TimeSpan.FromDays(days));
        stripe.Renew(_ => isDeclined);
        await ReconcileAsync();
    }

    public async Task<MemberImportReport> ImportAsync(string file, bool isFinal = false, bool isDryRun = false)
    {
        var report = await site.Get<MemberImporter>()
            .ImportAsync(new(Encoding.UTF8.GetBytes(file), [], "morning", isDryRun) { IsFinal = isFinal });
        Assert.True(report.Ok, report.Problem?.Detail);
        await DeliverAsync([]);
        return report.Value;
    }

    public async Task<Problem?> EraseAsync(string email) =>
        await site.Get<ReaderEraser>().EraseAsync(await JoinAsync(email));

    public async Task<List<Discrepancy>> ListAttentionAsync() =>
        [.. (await Desk.ListAsync(0)).Items.Select(item => item.Discrepancy)];

    public async ValueTask DisposeAsync()
    {
        await site.DisposeAsync();
        await stripe.DisposeAsync();
    }
}
