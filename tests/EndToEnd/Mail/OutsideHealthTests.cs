using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>Operators learn that the relay or Stripe rejects the site, and that mail was only saved.</summary>
public sealed class OutsideHealthTests
{
    [Fact]
    [Trait("level", "all")]
    public async Task A_wrong_relay_password_and_a_wrong_Stripe_key_reach_the_doctor_the_newsroom_and_Prometheus()
    {
        Assert.SkipUnless(
            PrometheusServer.IsAvailable,
            "No Prometheus tools: use tests/run on Debian, or set BROADSHEET_TEST_PROMETHEUS."
        );
        await using var relay = await MailpitServer.StartAsync();
        await using var site = new AllInOneProcess();
        await using var stripe = await FakeStripe.StartAsync(site);
        stripe.Configure(site.Settings);
        site.Settings["Stripe__SecretKey"] = "sk_test_wrong";
        site.Settings["ConnectionStrings__Smtp"] = relay.Connection.Replace("p%40ss", "wrong");
        await site.InitializeAsync();
        await using var prometheus = await PrometheusServer.StartAsync(
            new Dictionary<string, Uri> { ["all-in-one"] = site.MetricsAddress }
        );

        await Doctor.AssertSaysAsync(site, "rejects this site (535", "password in ConnectionStrings__Smtp");
        await Doctor.AssertSaysAsync(site, "Stripe rejects the API key (401", "Check Stripe__SecretKey");
        Assert.Contains("stripe: Stripe rejects", (await CommandLine.RunAsync(site, "status")).Output);
        Assert.DoesNotContain("535", await site.GetTextAsync("/health/ready"));
        using var desk = await NewsroomClient.CreateAsync(site, "administrator");
        Assert.Contains("Check Stripe__SecretKey", await desk.GetPageAsync("/newsroom/overview"));
        Assert.Contains("rejects this site (535", await desk.GetPageAsync("/newsroom/mail"));
        // They are pending for five minutes. rules.test.yaml shows that these series then fire.
        foreach (var name in new[] { "mail-relay", "stripe" })
            await Poll.UntilAsync($"the alert for {name}", () =>
                prometheus.HasDataAsync($$"""ALERTS{alertname="OutsideServiceFailing",name="{{name}}"}""")
            );
    }

    [Fact]
    public async Task Faults_that_only_real_requests_meet_are_reported_until_one_succeeds()
    {
        await using var site = new MemberSite();
        await site.InitializeAsync();
        using var letter = await TestNewsletter.CreateAsync(site);
        await letter.AddReadersAsync(1);
        site.Relay.Answer("MAIL", "421 4.7.0 Too many messages");
        await letter.SendAsync();
        await site.AdvanceAsync(TimeSpan.FromSeconds(61));
        const string Event = """{"data":{"object":{"id":"evt_1"}}}""";
        Assert.Equal(400, await site.Stripe.SendAsync(Event, "t=1,v1=00"));

        await Doctor.AssertSaysAsync(site, "takes no mail (421", "ConnectionStrings__Smtp");
        await Doctor.AssertSaysAsync(site, "sendings that are stuck: 1", "/newsroom/newsletters");
        await Doctor.AssertSaysAsync(site, "wrong or old signature", "Stripe__WebhookSecret");

        site.Relay.Answer("", null);
        await site.Stripe.SendAsync(Event, FakeStripe.Sign(Event, site.Now));
        await site.AdvanceAsync(TimeSpan.FromSeconds(61));
        await site.AdvanceAsync(TimeSpan.FromSeconds(61));
        await Poll.UntilAsync("a healthy site", async () =>
            !(await site.GetTextAsync("/health/ready")).Contains("outside service")
        );
    }

    [Fact]
    public async Task A_sending_without_a_relay_is_not_called_sent_and_goes_out_once_there_is_one()
    {
        using var relay = new ScriptedRelay();
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        using var letter = await TestNewsletter.CreateAsync(site);
        await letter.AddReadersAsync(3);
        var story = await letter.SendAsync();
        var row = await letter.ReadRowAsync();
        Assert.Contains("only saved as files: 3", row);
        Assert.DoesNotMatch("sent: |refused|Finished", row);
        Assert.Equal(409, await letter.OrderAsync(story));

        await site.Server.StopAsync();
        site.Settings["ConnectionStrings__Smtp"] = relay.Connection;
        await site.RestartAsync();
        await letter.ActAsync(story, "SendSaved");

        await site.ExpectAsync("the mails", async () => (await letter.ReadRowAsync()).Contains("sent: 3"));
        Assert.Equal(409, await letter.OrderAsync(story));
        Assert.Equal(3, relay.Messages.Count);
    }

    [Fact]
    public async Task A_relay_that_defers_everybody_is_failing_but_one_that_defers_one_address_is_not()
    {
        await using var site = new MemberSite();
        await site.InitializeAsync();
        await MemberSite.AddOffersAsync(site);
        using var reader = new TestMember(site, site.Relay);
        site.Relay.Answer("RCPT", "451 4.7.1 Daily sending quota exceeded");

        await reader.Browser.SendFormAsync("/_account/sign-in", ("email", "ada@example.org"));
        await reader.Browser.SendFormAsync("/_account/sign-in", ("email", "ada@example.org"));
        Assert.DoesNotContain("quota", (await CommandLine.RunAsync(site, "doctor")).Output);

        await reader.Browser.SendFormAsync("/_account/sign-in", ("email", "ben@example.org"));
        await Doctor.AssertSaysAsync(site, "quota exceeded", "the account at the provider");
    }
}
