using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Connections;

/// <summary>An administrator enters the relay while the site runs.</summary>
public sealed class RelayConnectionTests
{
    [Fact]
    public async Task The_checklist_ticks_an_import_and_a_working_relay_but_no_dead_one()
    {
        using var working = new ScriptedRelay();
        using var dead = new ScriptedRelay();
        dead.Reply = (_, _) => Task.FromResult<string?>(ScriptedRelay.HangUp);
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");
        var export = new TestExport("https://bell.example");

        await owner.ConnectAsync(dead, more: ("untested", "on"));
        var id = await site.UploadExportAsync(export.WordPress(export.Post(1, "Regatta")), "?dryRun=true");
        await site.WaitForImportAsync(id, "ready");
        await owner.SubmitAsync($"/newsroom/imports/{id}/start");
        await site.WaitForImportAsync(id);

        Assert.DoesNotContain("class=\"done\" id=\"mail\"", await owner.GetPageAsync("/newsroom/setup"));
        await owner.ConnectAsync(working);
        await site.SettleAsync();
        var page = await owner.GetPageAsync("/newsroom/setup");
        Assert.All(["mail", "article"], step => Assert.Contains($"class=\"done\" id=\"{step}\"", page));
    }

    [Fact]
    public async Task A_change_is_confirmed_audited_and_announced_and_takes_no_password_elsewhere()
    {
        using var first = new ScriptedRelay();
        using var second = new ScriptedRelay();
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");
        using var colleague = await NewsroomClient.CreateAsync(site, "administrator");

        using var editor = await NewsroomClient.CreateAsync(site);
        foreach (var form in new[] { "/newsroom/mail/relay", "/newsroom/payments" })
            Assert.Equal(403, (await editor.SendFormAsync(form, ("current", NewsroomClient.Password))).Status);
        Assert.Contains("Mail is saved as files", await owner.ConnectAsync(first, current: "a guess"));
        Assert.Contains("The relay is saved", await owner.ConnectAsync(first));
        await site.SettleAsync();
        Assert.Contains(owner.Name, Assert.Single(first.ListTo(colleague.Email)).TextBody);
        Assert.Contains("Changed the mail relay", await owner.GetPageAsync("/newsroom/audit"));

        Assert.Contains("The relay is saved", await owner.ConnectAsync(first, password: ""));
        Assert.Contains("Enter the SMTP password", await owner.ConnectAsync(second, password: ""));
        await owner.ConnectAsync(second, password: "another");
        await site.RestartAsync();
        await owner.SendFormAsync("/newsroom/mail/test");

        Assert.Equal(3, first.ListTo(colleague.Email).Count);
        Assert.Equal("news@paper.example", Assert.Single(second.Messages).From.Mailboxes.Single().Address);
        Assert.Equal([ConnectionForms.Password], first.Passwords.Distinct());
        Assert.Equal(["another"], second.Passwords.Distinct());
    }

    [Fact]
    public async Task The_network_guard_holds_for_an_entered_relay_and_the_relay_of_the_operator_wins()
    {
        using var entered = new ScriptedRelay();
        using var operators = new ScriptedRelay();
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");
        await owner.ConnectAsync(entered);
        await site.SettleAsync();

        site.Settings["Ingestion__Fetch__AllowedNetworks__0"] = "";
        await site.RestartAsync();
        Assert.Contains("This server is in a private network", await owner.ConnectAsync(operators));
        Assert.Contains("It is in a private network", (await owner.SendFormAsync("/newsroom/mail/test")).Page);

        site.Settings["ConnectionStrings__Smtp"] = operators.Connection;
        await site.RestartAsync();
        Assert.Contains("Locked", await owner.ConnectAsync(entered));
        await owner.SendFormAsync("/newsroom/mail/test");
        Assert.Single(operators.Messages);
        Assert.Single(entered.Messages);
        Assert.Empty(operators.Passwords);
    }

    [Fact]
    public async Task A_rejected_password_is_not_quoted_and_the_notice_waits()
    {
        using var relay = new ScriptedRelay();
        relay.Answer("AUTH", "535 5.7.8 Wrong: " + ConnectionForms.Password);
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");

        Assert.Contains("It was not tested", await owner.ConnectAsync(relay, more: ("untested", "on")));
        await site.SettleAsync();
        var page = (await owner.SendFormAsync("/newsroom/mail/test")).Page;

        Assert.Contains("535: The relay did not accept", page);
        Assert.DoesNotContain(ConnectionForms.Password, page + site.Server.Output);
        relay.Answer("AUTH", null);
        await site.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Contains("was changed", Assert.Single(relay.Messages).Subject);
    }

    [Fact]
    public async Task A_public_site_without_a_relay_promises_no_mail()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        using var letter = await TestNewsletter.CreateAsync(site);
        await MemberSite.AddOffersAsync(site);
        using var reader = new NewsroomClient(site.Address);
        (string, string)[] fields = [("email", "ada@readers.example"), ("newsletter", letter.Id)];
        Assert.Contains("Check your inbox", (await reader.SendFormAsync("/_account", fields)).Page);

        var main = new { imprint = "/who", postalAddress = "1 Quay Road\nKiel" };
        await ApiCall.SendAsync(site, "PATCH /api/legal/settings", new { main });
        await TestThread.ConfigureAsync(site);
        var thread = await TestThread.PublishAsync(site);
        Assert.Contains("We will send you a code", await reader.GetPageAsync("/_account/sign-in"));

        site.Settings["Site__Address"] = site.Settings["Site__MovedTo"] = "http://paper.example";
        await site.RestartAsync();
        using var visitor = new NewsroomClient(site.Address);
        visitor.Http.DefaultRequestHeaders.Host = "paper.example";
        visitor.Http.DefaultRequestHeaders.Remove("Origin");
        visitor.Http.DefaultRequestHeaders.Add("Origin", "http://paper.example");

        foreach (var form in new[] { "/_account", "/_account/sign-in" })
            Assert.Contains("cannot send e-mail yet", (await visitor.SendFormAsync(form, fields)).Page);
        const string Cancel = "/_account/sign-in?next=cancel";
        foreach (var path in new[] { "/", "/_account", "/_account/sign-in", Cancel, thread.Url })
            Assert.DoesNotMatch("(?i)send (you|me)", await visitor.GetPageAsync(path));
        Assert.Matches(
            "(?s)cannot send e-mail.*writing to us.*1 Quay Road.*/who.*</main>",
            await visitor.GetPageAsync(Cancel)
        );
    }

    [Fact, Trait("level", "all")]
    public async Task Both_Audience_processes_use_a_changed_relay()
    {
        await using var site = new DistributedSite { NewsroomProcesses = 1, AudienceProcesses = 2 };
        await site.InitializeAsync();
        var gateways = await Task.WhenAll(
            site.GetRunning("audience")
                .Select(process =>
                    site.StartGatewayWithAsync(("Services__audience", site.GetAddress(process).ToString()))
                )
        );
        Assert.Equal(2, site.GetRunning("audience").Select(site.GetAddress).Distinct().Count());
        await MemberSite.AddOffersAsync(site);
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");

        foreach (var password in new[] { "first", "second" })
        {
            using var relay = new ScriptedRelay();
            await owner.ConnectAsync(relay, password);
            foreach (var gateway in gateways)
            {
                using var reader = new NewsroomClient(gateway);
                await site.ExpectAsync("a code through the new relay", async () =>
                {
                    var email = $"{Guid.NewGuid():N}@readers.example";
                    await reader.SendFormAsync("/_account/sign-in", ("email", email));
                    return relay.ListTo(email).Count == 1;
                });
            }
            Assert.Equal([password], relay.Passwords.Distinct());
        }
    }
}
