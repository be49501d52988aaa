using System.Text.RegularExpressions;
using Broadsheet.Hosting.Outside;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using Broadsheet.Tests.Unit.Social.Fakes;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Connections;

/// <summary>A connection that cannot work leaves the working one in place, and its cause stands at its field.</summary>
public sealed class ConnectionTrialTests : IAsyncLifetime
{
    private readonly OneProcessSite site = new();
    private FakeStripe stripe = null!;
    private NewsroomClient owner = null!;

    public async ValueTask InitializeAsync()
    {
        stripe = await FakeStripe.StartAsync(site);
        site.Settings["Stripe__ApiUrl"] = site.Settings["Stripe__PageOrigins"] = stripe.Origin;
        await site.InitializeAsync();
        owner = await NewsroomClient.CreateAsync(site, "administrator");
    }

    public async ValueTask DisposeAsync()
    {
        owner.Dispose();
        await site.DisposeAsync();
        await stripe.DisposeAsync();
    }

    [Fact]
    public async Task A_wrong_password_a_missing_STARTTLS_and_a_refused_sender_leave_the_relay()
    {
        using var working = new ScriptedRelay();
        using var other = new ScriptedRelay();
        await owner.ConnectAsync(working);

        AssertFault("security", "does not offer STARTTLS", await owner.ConnectAsync(other, security: "starttls"));
        Assert.Empty(other.Passwords);
        AssertFault("security", "No encrypted connection", await owner.ConnectAsync(other, security: "tls"));
        other.Answer("AUTH", "535 5.7.8 Wrong: " + ConnectionForms.Password);
        var rejected = await owner.ConnectAsync(other);
        AssertFault("password", "rejects this user name or password", rejected);
        Assert.DoesNotContain(ConnectionForms.Password, rejected);
        other.Answer("RCPT", "553 5.7.1 Sender address rejected: not owned by user");
        AssertFault("from", "not owned by user", await owner.ConnectAsync(other));

        await owner.SendFormAsync("/newsroom/mail/test");
        Assert.Single(working.Messages, mail => mail.Subject!.StartsWith("Test mail", StringComparison.Ordinal));
        Assert.Empty(other.Messages);
        // That is about the owner's own address, and not about the relay.
        other.Answer("RCPT", "550 5.1.1 No such user");
        Assert.Contains("The relay is saved", await owner.ConnectAsync(other));
    }

    [Fact]
    public async Task A_relay_that_passes_its_trial_ends_the_warning_about_the_former_one()
    {
        using var former = new ScriptedRelay();
        using var next = new ScriptedRelay();
        var monitor = ((HostedProgram)site.Server).Services.GetRequiredKeyedService<OutsideMonitor>(
            Broadsheet.Mail.MailRegistration.RelayName
        );
        await owner.ConnectAsync(former);
        former.Answer("AUTH", "535 5.7.8 Expired");
        await owner.SendFormAsync("/newsroom/mail/test");
        Assert.NotNull(monitor.Problem);

        await owner.ConnectAsync(next);

        Assert.Null(monitor.Problem);
    }

    [Fact]
    public async Task Only_newsletters_get_the_header_of_a_preset()
    {
        using var relay = new ScriptedRelay();
        Assert.Contains(
            "value=\"X-PM-Message-Stream: broadcast\"",
            await owner.GetPageAsync("/newsroom/mail?provider=Postmark")
        );
        AssertFault("newsletterHeader", "begins with X-", await ConnectAsync("Bcc: spy@paper.example"));
        await ConnectAsync("X-PM-Message-Stream: broadcast");

        var mailer = ((HostedProgram)site.Server).Services.GetRequiredService<Broadsheet.Mail.Mailer>();
        await using var bulk = mailer.CreateConnection(isBulk: true);
        await bulk.SendAsync(
            new("ada@readers.example", "Issue", "Text") { UnsubscribeUrl = "https://paper.example/u" },
            default
        );
        await owner.SendFormAsync("/newsroom/mail/test");

        Assert.Equal(
            "Issue",
            Assert.Single(relay.Messages, mail => mail.Headers["X-PM-Message-Stream"] == "broadcast").Subject
        );
        Assert.True(relay.Messages.Count > 1);

        Task<string> ConnectAsync(string header) =>
            owner.ConnectAsync(relay, more: [("newsletterHost", "127.0.0.1"), ("newsletterHeader", header)]);
    }

    [Fact]
    public async Task A_key_that_only_reads_leaves_the_working_one_unless_the_owner_insists()
    {
        await MemberSite.AddOffersAsync(site);
        using var donor = new NewsroomClient(site.Address);
        Assert.Contains("accepted the key", await owner.ChangeStripeAsync("key", FakeStripe.RestrictedKey));

        AssertFault(
            "key",
            "let it write: Checkout Sessions, Customer portal",
            await owner.ChangeStripeAsync("key", FakeStripe.ReadOnlyKey)
        );

        Assert.StartsWith(stripe.Origin, await donor.SubmitAsync("/_account/donate", ("amount", "5")));
        var insisted = await owner.SendFormAsync(
            "/newsroom/payments",
            ("key", FakeStripe.ReadOnlyKey),
            ("current", NewsroomClient.Password),
            ("untested", "on")
        );
        Assert.Contains("It was not tested", insisted.Page);
    }

    [Fact]
    public async Task A_token_that_only_reads_is_rejected_by_the_form_and_still_accepted_by_the_API()
    {
        await using var account = await TestAccount.StartAsync(site, "Mastodon");
        var network = (FakeMastodon)account.Network;
        network.IsReadOnly = true;
        network.AcceptedToken = "reader";
        (string, string)[] fields =
        [
            ("id", account.Id!),
            ("network", "Mastodon"),
            ("token", "reader"),
            ("mode", "All"),
        ];

        AssertFault("token", "write:statuses", (await owner.SendFormAsync("/newsroom/social", fields)).Page);

        network.IsReadOnly = false;
        network.AcceptedToken = FakeNetwork.Token;
        var story = new TestStory(site);
        await story.PostAsync();
        await account.WaitForAsync(story.Id);
        network.IsReadOnly = true;
        var path = $"PUT /api/social/accounts/{account.Id}";
        Assert.Equal(200, (await ApiCall.SendAsync(site, path, new { token = FakeNetwork.Token })).Status);
        Assert.Equal(
            422,
            (await ApiCall.SendAsync(site, path + "?testWriting=true", new { token = FakeNetwork.Token })).Status
        );
    }

    private static void AssertFault(string field, string words, string page)
    {
        var fault = Regex.Match(page, "role=\"alert\"[^>]*>([^<]*)</\\w+>(?:<(?:input|select) name=\"(\\w+)\")?");
        Assert.True(fault.Groups[1].Value.Contains(words) && fault.Groups[2].Value == field, fault.Value);
    }
}
