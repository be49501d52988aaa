using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Addresses;

/// <summary>The ways in which data reaches another address, and the answers that it can get there.</summary>
public sealed class CopyTests
{
    [Fact]
    public async Task A_restored_copy_tells_no_partner_and_leaves_the_backup_alone_until_it_has_moved()
    {
        await using var real = await StartAsync("real");
        await using var partner = await WebhookReceiver.AddAsync(real.Site);
        var id = await real.PublishAsync("ferry");
        var backup = Path.Combine(real.Site.Folder, "backup");
        await real.RunAsync(0, "backup", backup);
        await using var copy = await StartAsync("staging");

        Assert.Contains("comes from http://real.localhost", await copy.RunAsync(0, "restore", backup));
        await copy.SendAsync("POST", $"/api/articles/{id}/kill", new { reason = "A test" });
        // Processes report every ten seconds.
        await copy.Site.AdvanceAsync(TimeSpan.FromSeconds(11));
        Assert.Contains("on hold", await copy.RunAsync(1, "doctor"));
        await copy.RunAsync(0, "address", "copy");
        await copy.RunAsync(0, "restore", backup, "--continue");
        await copy.Site.RestartAsync();

        Assert.Contains("This site is a copy", (await CommandLine.RunAsync(copy.Site, "doctor")).Output);
        Assert.Contains("belongs to the original", await copy.RunAsync(2, "backup", backup));
        await copy.RunAsync(0, "backup", backup + "-copy");
        await copy.RunAsync(0, "backup", backup + "-copy");
        Assert.Single(partner.List(id));

        await copy.RunAsync(0, "address", "moved");
        await copy.Site.AdvanceAsync(TimeSpan.FromSeconds(5));
        Assert.Equal("article.killed", partner.List(id)[^1].Type);
    }

    [Fact]
    public async Task A_trial_moves_unasked_only_while_it_has_nobody_to_send_to()
    {
        await using var site = new MailSite();
        site.UseDomain("trial");
        await site.InitializeAsync();
        await site.RestartAtAsync("real");
        Assert.Equal("Original", await site.ReadRoleAsync());

        using var letter = await TestNewsletter.CreateAsync(site);
        await letter.AddReadersAsync(1);
        await site.RestartAtAsync("staging");
        await letter.SendAsync();
        Assert.Empty(site.Relay.Messages);
        Assert.Contains("on hold, because this site is a copy", await letter.ReadRowAsync());
        Assert.Contains("This site has moved", await letter.Desk.GetPageAsync("/newsroom/overview"));

        await SendAsync(
            site,
            "POST /api/people/invitations",
            new
            {
                email = "ida@desk.example",
                role = "editor",
                sendMail = true,
            }
        );
        Assert.Single(site.Relay.ListTo("ida@desk.example"));

        await letter.Desk.SubmitAsync("/newsroom/address/moved");
        await site.AdvanceAsync(TimeSpan.FromSeconds(5));
        Assert.Single(site.Relay.ListTo(letter.GetAddress(0)));
        Assert.DoesNotContain("hold", await letter.ReadRowAsync());
        Assert.DoesNotContain("This site has moved", await letter.Desk.GetPageAsync("/newsroom/overview"));
    }

    [Fact]
    public async Task An_unsubscribe_link_from_before_a_move_works_with_one_click()
    {
        await using var site = new MailSite();
        site.UseDomain("first");
        await site.InitializeAsync();
        using var letter = await TestNewsletter.CreateAsync(site);
        await letter.AddReadersAsync(2);
        await letter.SendAsync();
        var link = new Uri(site.Relay.ListTo(letter.GetAddress(0))[0].Headers["List-Unsubscribe"]!.Trim('<', '>'));
        var story = await letter.PublishAsync(new { body = "<p>See <a href='/about'>us</a>.</p>" });
        site.Settings["Site__MovedTo"] = site.UseDomain("second");
        await site.RestartAsync();

        using var click = new HttpRequestMessage(HttpMethod.Post, link.PathAndQuery)
        {
            Headers = { Host = link.Host },
            Content = new FormUrlEncodedContent([new("List-Unsubscribe", "One-Click")]),
        };
        using var response = await site.Reader.SendAsync(click);
        await letter.OrderAsync(story);
        await site.SettleAsync();

        Assert.True(response.IsSuccessStatusCode);
        Assert.Single(site.Relay.ListTo(letter.GetAddress(0)));
        var mail = site.Relay.ListTo(letter.GetAddress(1))[1];
        Assert.Contains("http://second.localhost/about", mail.HtmlBody);
        Assert.DoesNotContain("first.localhost", mail.HtmlBody + mail.TextBody);
    }

    [Fact]
    public async Task A_copy_that_has_lost_its_address_stays_on_hold()
    {
        await using var site = new MailSite();
        site.UseDomain("real");
        await site.InitializeAsync();
        using var letter = await TestNewsletter.CreateAsync(site);
        await letter.AddReadersAsync(1);
        await site.RestartAtAsync("staging");
        await letter.SendAsync();

        await ForgetAddressAsync(site);
        site.Settings["Database__StartWithout"] = "ingestion";
        await site.RestartAsync();
        site.Settings.Remove("Database__StartWithout");
        await site.RestartAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Empty(site.Relay.Messages);
        Assert.Contains("cannot tell whether it is a copy", await letter.Desk.GetPageAsync("/newsroom/overview"));
        await letter.Desk.SubmitAsync("/newsroom/address/moved");
        await site.AdvanceAsync(TimeSpan.FromSeconds(5));
        Assert.Single(site.Relay.Messages);
    }

    [Fact]
    public async Task Data_of_an_earlier_release_knows_its_address_from_what_partners_were_told()
    {
        await using var host = await StartAsync("real");
        await using var partner = await WebhookReceiver.AddAsync(host.Site);
        await host.PublishAsync("ferry");

        await ForgetAddressAsync(host.Site);
        await host.Site.RestartAsync();
        Assert.Equal("Original", await host.Site.ReadRoleAsync());

        await ForgetAddressAsync(host.Site);
        await host.Site.RestartAtAsync("staging");
        Assert.Equal("Undecided", await host.Site.ReadRoleAsync());
    }

    [Fact]
    public async Task Repeating_an_import_after_going_live_updates_only_the_changed_posts()
    {
        await using var host = await StartAsync("trial");
        var site = host.Site;
        var export = new TestExport("https://bell.invalid");
        var linking = export.Post(
            1,
            "Ferry",
            $"<p>See <a href='{export.Origin}{export.GetPermalink(2)}'>this</a>.</p>"
        );
        await site.ImportAsync(export.WordPress(linking, export.Post(2, "Bridge")));

        await site.RestartAtAsync("real");
        var id = await site.ImportAsync(export.WordPress(linking, export.Post(2, "Bridge", "<p>Changed.</p>")));

        Assert.Equal(1, (await site.WaitForImportAsync(id)).Counts.Updated);
    }

    private static async Task ForgetAddressAsync(OneProcessSite site)
    {
        await site.SettleAsync();
        await site.Server.StopAsync();
        new RawRecords(site, "ingestion", "siteRecords", "address/site").Delete();
    }

    private static Task<StoreSite> StartAsync(string domain) =>
        StoreSite.StartAsync("sqlite", site => Task.FromResult(site.UseDomain(domain)));
}
