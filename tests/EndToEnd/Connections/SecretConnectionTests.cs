using System.IO.Compression;
using System.Net;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Connections;

/// <summary>An administrator connects Stripe, and no secret of a connection leaves the site.</summary>
public sealed class SecretConnectionTests : IAsyncLifetime
{
    private readonly ScriptedRelay relay = new();
    private readonly OneProcessSite site = new();
    private FakeStripe stripe = null!;
    private NewsroomClient owner = null!;

    public async ValueTask InitializeAsync()
    {
        stripe = await FakeStripe.StartAsync(site);
        site.Settings["Stripe__ApiUrl"] = site.Settings["Stripe__PageOrigins"] = stripe.Origin;
        await site.InitializeAsync();
        await MemberSite.AddOffersAsync(site);
        owner = await NewsroomClient.CreateAsync(site, "administrator");
    }

    public async ValueTask DisposeAsync()
    {
        owner.Dispose();
        await site.DisposeAsync();
        await stripe.DisposeAsync();
        relay.Dispose();
    }

    [Fact]
    public async Task A_key_is_checked_and_gets_one_webhook_or_the_steps_for_it()
    {
        const string Event = """{"data": {"object": {}}}""";
        Assert.Contains("publishable key", await owner.ChangeStripeAsync("key", "pk_test_fake"));
        Assert.Contains("Stripe rejects this key", await owner.ChangeStripeAsync("key", "sk_live_wrong"));
        Assert.Equal(404, await SendEventAsync());

        stripe.ForbiddenPath = "/v1/webhook_endpoints";
        Assert.Matches(
            "(?s)test mode.*/_account/stripe.*invoice.paid",
            await owner.ChangeStripeAsync("key", FakeStripe.Key)
        );
        Assert.Equal(503, await SendEventAsync());
        await owner.ChangeStripeAsync("webhookSecret", FakeStripe.Secret);
        Assert.Equal(200, await SendEventAsync());
        Assert.Contains("created no webhook", await owner.ChangeStripeAsync("key", FakeStripe.RestrictedKey));
        Assert.Equal(200, await SendEventAsync());

        stripe.ForbiddenPath = null;
        await owner.ChangeStripeAsync("key", "");
        await owner.ChangeStripeAsync("key", "");
        Assert.Single(stripe.List("webhook_endpoint", "description", "Broadsheet"));

        Assert.Contains("not connected", await owner.ChangeStripeAsync("remove", "true"));
        Assert.Null(Assert.Single(stripe.List("webhook_endpoint"))["description"]);

        Task<int> SendEventAsync() => stripe.SendAsync(Event, FakeStripe.Sign(Event, site.Now));
    }

    [Fact]
    public async Task No_page_event_log_export_or_backup_has_a_secret_and_a_restored_site_asks_for_them()
    {
        var recorder = new EventRecorder();
        using var recording = ((HostedProgram)site.Server)
            .Services.GetRequiredService<IBus>()
            .ConnectPublishObserver(recorder);
        using var letter = await TestNewsletter.CreateAsync(site);
        List<string> seen =
        [
            await owner.ConnectAsync(relay, current: "a guess"),
            await owner.ConnectAsync(relay),
            await owner.ChangeStripeAsync("key", FakeStripe.Key),
        ];
        using var payer = await TestMember.CreateAsync(site, relay);
        stripe.Pay(await payer.CheckOutAsync());
        await stripe.DeliverAsync();
        var folder = Path.Combine(site.Folder, "backup");
        await CommandLine.RunAsync(site, "backup", folder);

        foreach (var page in new[] { "audit", "settings/history", "overview" })
            seen.Add(await owner.GetPageAsync("/newsroom/" + page));
        seen.AddRange([await site.Operator.GetStringAsync("/api/status"), site.Server.Output, await ExportAsync()]);
        seen.AddRange(relay.Messages.Select(mail => mail.TextBody!));
        await site.SettleAsync();
        Assert.Contains(recorder.Events, message => message.Contains(letter.Id));
        seen.AddRange(recorder.Events);
        var backup = string.Concat(
            Directory
                .GetFiles(folder, "*.gz", SearchOption.AllDirectories)
                .Select(path => Read(new GZipStream(File.OpenRead(path), CompressionMode.Decompress)))
        );
        Assert.Contains("news@paper.example", backup);
        Assert.DoesNotContain("masterKey", backup);
        foreach (var secret in new[] { ConnectionForms.Password, FakeStripe.Key, FakeStripe.Secret })
        {
            Assert.DoesNotContain(secret, string.Concat(seen) + backup);
            Assert.Empty(Collections.FindWord(site.Data, secret));
        }

        await using var restored = new OneProcessSite { Settings = { ["Stripe__ApiUrl"] = stripe.Origin } };
        await restored.InitializeAsync();
        Assert.Equal(0, (await CommandLine.RunAsync(restored, "restore", folder)).ExitCode);
        using var heir = await NewsroomClient.CreateAsync(restored, "administrator");
        (string, string)[] signUp = [("email", "bo@readers.example"), ("newsletter", letter.Id)];
        Assert.Contains("cannot send e-mail", (await heir.SendFormAsync("/_account", signUp)).Page);
        await restored.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Empty(relay.ListTo("bo@readers.example"));
        Assert.Contains("does not bring back the SMTP password", await heir.GetPageAsync("/newsroom/mail"));
        Assert.Contains("does not bring back the key", await heir.GetPageAsync("/newsroom/payments"));
        Assert.Equal(
            502,
            (await ApiCall.SendAsync(restored, $"DELETE /api/members/{(await payer.ReadAsync())["id"]}")).Status
        );
        await heir.ChangeStripeAsync("key", FakeStripe.Key);
        await restored.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Empty(relay.ListTo(heir.Email));
        await heir.ConnectAsync(relay);
        Assert.Contains("Check your inbox", (await heir.SendFormAsync("/_account", signUp)).Page);
        await CommandLine.RunAsync(restored, "restore", folder, "--continue");
        await restored.AdvanceAsync(TimeSpan.FromMinutes(30));
        Assert.Single(relay.ListTo("bo@readers.example"));
        Assert.Contains(relay.ListTo(heir.Email), mail => mail.TextBody!.Contains("/newsroom/payments"));
    }

    [Fact]
    public async Task A_cancellation_waits_until_Stripe_is_connected_again()
    {
        await owner.ConnectAsync(relay);
        await owner.ChangeStripeAsync("key", FakeStripe.Key);
        using var payer = await TestMember.CreateAsync(site, relay);
        stripe.Pay(await payer.CheckOutAsync());
        await stripe.DeliverAsync();
        var subscription = Assert.Single(stripe.List("subscription"));
        await owner.ChangeStripeAsync("remove", "true");

        var reply = await payer.Browser.SendFormAsync(
            "/_account/cancel",
            ("id", FakeStripeObjects.GetId(subscription))
        );
        Assert.Contains("We have recorded your cancellation", reply.Page);
        Assert.Contains("not yet at Stripe", await owner.GetPageAsync("/newsroom/members/attention"));
        await owner.ChangeStripeAsync("key", FakeStripe.Key);
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.True((bool)subscription["cancel_at_period_end"]!);
    }

    [Fact]
    public async Task Only_real_donations_count_with_a_live_key()
    {
        await owner.ChangeStripeAsync("key", FakeStripe.Key);
        stripe.Pay(await owner.SubmitAsync("/_account/donate", ("amount", "20")));
        Assert.Single(stripe.List("payment_intent"))["livemode"] = true;
        stripe.Pay(await owner.SubmitAsync("/_account/donate", ("amount", "7")));
        await stripe.DeliverAsync();
        Assert.Contains("€27", WebUtility.HtmlDecode(await owner.GetPageAsync("/newsroom/members")));

        stripe.Configure(site.Settings);
        site.Settings["Stripe__SecretKey"] = "sk_live_fake";
        await site.RestartAsync();

        var figures = WebUtility.HtmlDecode(await owner.GetPageAsync("/newsroom/members"));
        Assert.Contains("€20", figures);
        Assert.DoesNotContain("€27", figures);
    }

    [Fact]
    public async Task A_key_must_know_the_subscriptions_of_the_members()
    {
        await owner.ConnectAsync(relay);
        await owner.ChangeStripeAsync("key", FakeStripe.Key);
        using var payer = await TestMember.CreateAsync(site, relay);
        stripe.Pay(await payer.CheckOutAsync());
        await stripe.DeliverAsync();
        await owner.ChangeStripeAsync("remove", "true");
        Assert.Contains("accepted the key", await owner.ChangeStripeAsync("key", FakeStripe.Key));
        await owner.ChangeStripeAsync("remove", "true");

        await using var otherAccount = await FakeStripe.StartAsync(site);
        site.Settings["Stripe__ApiUrl"] = otherAccount.Origin;
        await site.RestartAsync();

        Assert.Contains("does not know the subscriptions", await owner.ChangeStripeAsync("key", FakeStripe.Key));
        Assert.Equal(0, otherAccount.Writes);
    }

    private static string Read(Stream stream)
    {
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    private async Task<string> ExportAsync()
    {
        using var response = await owner.PostFormAsync("/newsroom/export/download", ("partSize", "8"));
        // A tar file has its texts as they are.
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }
}
