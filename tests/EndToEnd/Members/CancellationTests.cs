using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>Members cancel on the site's own page.</summary>
public sealed class CancellationTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    private const string Cancel = "/_account/cancel";

    [Fact]
    public async Task A_member_proves_the_address_cancels_and_keeps_the_paid_time()
    {
        var reader = CreateReader();
        var subscription = await SubscribeAsync(reader);
        var end = DateTimeOffset.FromUnixTimeSeconds(
            (long)FakeStripeBilling.GetItem(subscription)["current_period_end"]!
        );
        var elsewhere = CreateReader(reader.Email);

        Assert.Contains(Cancel, await Site.GetTextAsync("/"));
        Assert.DoesNotContain("creates your account", await Site.GetTextAsync("/_account/sign-in?next=cancel"));
        var page = await elsewhere.Browser.GetPageAsync(await elsewhere.SignInAsync("?next=cancel"));
        Assert.Contains("Cancel now", page);
        Assert.False(IsEnding(subscription));
        Assert.Contains("sent you a confirmation", await CancelAsync(elsewhere, subscription));

        var mail = Site.Relay.ListTo(reader.Email)[^1];
        Assert.Contains("Ends on " + end.ToString("d MMMM yyyy", CultureInfo.InvariantCulture), mail.TextBody);
        Assert.DoesNotContain("unsubscribe", mail.HtmlBody);
        Assert.Equal(Paid, await reader.ReadLevelsAsync());
        await Site.AdvanceAsync(end - Site.Now + TimeSpan.FromMinutes(1));
        Site.Stripe.Renew();
        Assert.Equal("canceled", (string?)subscription["status"]);
        Assert.Equal(Free, await (await SignInAsync(reader.Email)).ReadLevelsAsync());
    }

    [Fact]
    public async Task A_stranger_cannot_cancel_or_tell_who_is_a_member()
    {
        var reader = CreateReader();
        var subscription = await SubscribeAsync(reader);
        var stranger = CreateReader(reader.Email);

        Assert.Equal(await AskAsync(CreateReader()), await AskAsync(stranger));
        Assert.Contains("Send me a code", await CancelAsync(stranger, subscription));
        Assert.Contains("nothing to cancel", await CancelAsync(await SignInAsync(), subscription));
        Assert.False(IsEnding(subscription));

        static async Task<string> AskAsync(TestMember visitor) =>
            ToWords(await visitor.Browser.GetPageAsync(await visitor.RequestCodeAsync("?next=cancel")))
                .Replace(visitor.Email, "");
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(32, true)]
    public async Task A_cancellation_outlasts_an_outage_of_Stripe_and_a_renewal_meanwhile_is_reported(
        int days,
        bool isLate
    )
    {
        var reader = CreateReader();
        var subscription = await SubscribeAsync(reader);
        Site.Stripe.IsDown = true;

        Assert.Contains("could not pass it", await CancelAsync(reader, subscription));
        Assert.Contains("could not pass it", Site.Relay.ListTo(reader.Email)[^1].TextBody);
        Assert.DoesNotContain("Renews on", await reader.Browser.GetPageAsync(Me));
        var received = await ReadTimeAsync();
        await CancelAsync(reader, subscription);
        await Site.AdvanceAsync(TimeSpan.FromDays(days));
        Site.Stripe.Renew();
        using var desk = await OpenDeskAsync();
        var memberUrl = $"{Desk}/{(await reader.ReadAsync())["id"]}";
        Assert.Matches("(?s)Cancellation received.*not yet at Stripe", await desk.GetPageAsync(memberUrl));
        Assert.False(IsEnding(subscription));
        Site.Stripe.IsDown = false;
        await Site.AdvanceAsync(TimeSpan.FromMinutes(30));

        Assert.True(IsEnding(subscription));
        Assert.Equal(received, await ReadTimeAsync());
        Assert.Equal(isLate, (await desk.GetPageAsync(Desk + "/attention")).Contains(reader.Email));
        Assert.Equal(isLate, (await desk.GetPageAsync(memberUrl)).Contains("reached Stripe late"));

        async Task<DateTimeOffset> ReadTimeAsync()
        {
            var member = JsonNode.Parse((await reader.ReadAsync()).Text)!;
            return (DateTimeOffset)Assert.Single(member["cancellations"]!.AsArray())!["time"]!;
        }
    }

    [Fact]
    public async Task An_outage_of_the_relay_is_admitted_and_a_repetition_completes_the_cancellation()
    {
        var reader = CreateReader();
        var subscription = await SubscribeAsync(reader);

        Site.Relay.Answer("RCPT", "451 4.3.0 Try later");
        Assert.Matches("could not send.*Send confirmation again", await CancelAsync(reader, subscription));
        Assert.True(IsEnding(subscription));
        Site.Relay.Answer("", null);
        var writes = Site.Stripe.Writes;
        await CancelAsync(reader, subscription);

        Assert.Equal(writes, Site.Stripe.Writes);
        Assert.EndsWith("Confirmation of your cancellation", Site.Relay.ListTo(reader.Email)[^1].Subject);
        Assert.Equal(1, (await reader.Browser.GetPageAsync(Me + "/export")).AsSpan().Count("subscriptionId"));
    }

    [Theory]
    [InlineData("schedule", "sub_sched_1", "active")]
    [InlineData("status", "past_due", "past_due")]
    [InlineData("status", "incomplete", "canceled")]
    public async Task A_subscription_with_a_schedule_or_without_a_payment_ends_too(
        string field,
        string value,
        string status
    )
    {
        var reader = CreateReader();
        var subscription = await SubscribeAsync(reader);
        subscription[field] = value;

        Assert.Contains("You have cancelled.", await CancelAsync(reader, subscription));

        Assert.Equal(status, (string?)subscription["status"]);
        Assert.Equal(status != "canceled", IsEnding(subscription));
    }

    [Fact]
    public async Task Another_product_on_the_same_subscription_is_not_cancelled()
    {
        var reader = CreateReader();
        var subscription = await SubscribeAsync(reader);
        var other = FakeStripeBilling.GetItem(subscription).DeepClone();
        other["price"]!["product"] = "prod_print";
        subscription["items"]!["data"]!.AsArray().Add(other);

        Assert.Contains("cannot be cancelled here", await CancelAsync(reader, subscription));
        Assert.False(IsEnding(subscription));
    }

    private static bool IsEnding(JsonObject subscription) => (bool)subscription["cancel_at_period_end"]!;

    private static async Task<string> CancelAsync(TestMember reader, JsonObject subscription) =>
        ToWords((await reader.Browser.SendFormAsync(Cancel, ("id", FakeStripeObjects.GetId(subscription)))).Page);

    private async Task<JsonObject> SubscribeAsync(TestMember reader)
    {
        await reader.SignInAsync();
        Site.Stripe.Pay(await reader.CheckOutAsync());
        await Site.Stripe.DeliverAsync();
        return Site.Stripe.List("subscription")[^1];
    }
}
