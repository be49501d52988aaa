using System.Net;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Addresses;

/// <summary>A site learns a former address from a backup, and forgets one when its owner says so.</summary>
public sealed class FormerAddressTests
{
    private const string First = "http://first.localhost";
    private const string Second = "http://second.localhost";

    [Fact]
    public async Task Links_to_a_forgotten_address_stay_as_written_and_the_sites_own_content_still_follows()
    {
        await using var host = await StoreSite.StartAsync("sqlite", site => Task.FromResult(site.UseDomain("first")));
        var site = host.Site;
        var picture = (await SendAsync(site, "POST /api/media", SamplePictures.Jpeg()))["id"];
        var earlier = new TestStory(site);
        await earlier.PostAsync(new { body = $"{earlier.Body}<img src='/media/{picture}' alt='A quay'>" });
        await site.SettleAsync();
        await site.RestartAtAsync("second");
        Assert.Contains("href=\"/donate\"", await PublishLinkAsync(site, First + "/donate"));

        Assert.Contains("present address", await host.RunAsync(2, "address", "forget", Second));
        Assert.Contains("not a former address", await host.RunAsync(2, "address", "forget", "http://other.localhost"));
        Assert.Contains("\"formerAddresses\": []", await host.RunAsync(0, "address", "forget", First, "--json"));

        Assert.Contains(First + "/donate", await PublishLinkAsync(site, First + "/donate"));
        Assert.Contains("address.forgotten", await host.GetAsync("/api/audit"));
        await site.RestartAsync();
        Assert.Contains(First + "/donate", await PublishLinkAsync(site, First + "/donate"));
        var page = await site.GetArticlePageAsync(earlier.Id);
        Assert.Contains($"/media/{picture}/", page);
        Assert.DoesNotContain(First, page);
        Assert.Contains($"{First}/articles/{earlier.Id}", await site.GetTextAsync("/feed.atom"));

        site.Settings["Site__FormerAddresses__0"] = First;
        await site.RestartAsync();
        Assert.Contains("Site__FormerAddresses", await host.RunAsync(2, "address", "forget", First));
        Assert.Equal(301, (await SendAsync(site, "GET /", null, "Host: first.localhost")).Status);
    }

    [Fact]
    public async Task Only_an_administrator_forgets_an_address_in_the_newsroom_and_its_redirect_ends()
    {
        await using var host = await StoreSite.StartAsync("sqlite", site => Task.FromResult(site.UseDomain("first")));
        var site = host.Site;
        await site.RestartAtAsync("second");
        using var editor = await NewsroomClient.CreateAsync(site, "editor");
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");

        using var refused = await editor.PostFormAsync("/newsroom/address/forget", ("url", First));
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
        Assert.Contains(First, await administrator.GetPageAsync("/newsroom/address"));
        using var unknown = await administrator.PostFormAsync("/newsroom/address/forget", ("url", "first"));
        Assert.Contains("not a former address of the site", await unknown.Content.ReadAsStringAsync());
        await administrator.SubmitAsync("/newsroom/address/forget", ("url", First));

        Assert.DoesNotContain(First, await administrator.GetPageAsync("/newsroom/address"));
        Assert.Contains("Forgot a former address", await administrator.GetPageAsync("/newsroom/audit"));
        Assert.NotEqual(301, (await SendAsync(site, "GET /", null, "Host: first.localhost")).Status);
    }

    [Fact]
    public async Task A_backup_of_an_earlier_release_keeps_its_links_and_ids_under_another_port()
    {
        await using var old = await StoreSite.StartAsync("sqlite");
        var story = new TestStory(old.Site);
        await story.PostAsync(new { body = $"{story.Body}<p><a href='/about'>Us</a></p>" });
        await old.Site.SettleAsync();
        new RawRecords(old.Site, "ingestion", "siteRecords", "address/site").Delete();
        var backup = Path.Combine(old.Site.Folder, "backup");
        await old.RunAsync(0, "backup", backup);
        await using var restored = await StoreSite.StartAsync("sqlite");

        await restored.RunAsync(0, "restore", backup);
        var report = await restored.RunAsync(0, "address", "moved");
        await restored.Site.SettleAsync();

        Assert.Contains("Former addresses: http://" + old.Site.Address.Authority, report);
        var feed = await restored.Site.GetTextAsync("/feed.atom");
        Assert.Contains($"<id>{old.Site.Address}articles/{story.Id}</id>", feed);
        Assert.DoesNotContain(old.Site.Address.Authority, await restored.Site.GetArticlePageAsync(story.Id));
    }

    [Fact]
    public async Task A_restore_warns_if_an_earlier_backup_does_not_name_the_public_address()
    {
        await using var old = await StoreSite.StartAsync("sqlite");
        new RawRecords(old.Site, "ingestion", "siteRecords", "address/site").Delete();
        var backup = Path.Combine(old.Site.Folder, "backup");
        await old.RunAsync(0, "backup", backup);
        await using var restored = await StoreSite.StartAsync("sqlite", site =>
            Task.FromResult(site.UseDomain("first"))
        );

        var output = await restored.RunAsync(0, "restore", backup);

        Assert.Contains("If that was not " + First, output);
    }

    [Fact, Trait("level", "all")]
    public async Task Every_service_forgets_the_address()
    {
        const string Former = "https://old.example";
        await using var site = new HostedDistributedSite();
        await site.InitializeAsync();
        var address = site.Address.GetLeftPart(UriPartial.Authority);
        await SendAsync(site, "POST /api/site/address/restore", new { address, known = new[] { Former } });
        await site.SettleAsync();
        Assert.Equal(301, (await SendAsync(site, "GET /", null, "Host: old.example")).Status);
        Assert.Contains("href=\"/donate\"", await PublishLinkAsync(site, Former + "/donate"));

        await SendAsync(site, "POST /api/site/address/forget", new { url = Former });
        await site.SettleAsync();

        Assert.Equal(421, (await SendAsync(site, "GET /", null, "Host: old.example")).Status);
        Assert.Contains(Former + "/donate", await PublishLinkAsync(site, Former + "/donate"));
    }

    private static async Task<string?> PublishLinkAsync(TestSite site, string url)
    {
        var story = new TestStory(site);
        await story.PostAsync(new { body = $"{story.Body}<p><a href='{url}'>Donate</a></p>" });
        await site.SettleAsync();
        return await site.GetArticlePageAsync(story.Id);
    }
}
