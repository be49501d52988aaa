using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Paywalls;

/// <summary>The paywall on MongoDB, behind a real shared cache, and through a backup.</summary>
[Trait("level", "all")]
public sealed class PaywallDeploymentTests
{
    [Fact]
    public async Task A_caching_nginx_never_mixes_variants_and_stores_and_backups_keep_the_article_split()
    {
        var site = new MemberSite { Settings = { ["Cdn__Life"] = "00:01:00" } };
        await using var origin = await StoreSite.StartAsync(site, "mongodb");
        await MemberSite.AddOffersAsync(site);
        var paid = await PaidStory.PublishAsync(site);
        using var member = await TestMember.CreateAsync(site, site.Relay, MemberSite.Tier);
        await using var cdn = new CachingProxy(site.Address);
        await cdn.StartAsync();

        foreach (var outcome in new[] { "MISS", "HIT" })
            Assert.Contains("Proxy-Cache: " + outcome, (await ApiCall.SendAsync(site, $"GET {cdn.Address}")).Headers);
        var page = new Uri(cdn.Address, paid.Path);
        using var gift = await site.Reader.GetAsync(new Uri(cdn.Address, await member.GiveAsync(paid.Story.Id)));
        Assert.Contains(paid.Word, await site.Reader.GetStringAsync(new Uri(cdn.Address, gift.Headers.Location!)));
        Assert.Contains(paid.Word, await member.Browser.Http.GetStringAsync(page));
        Assert.Empty(await PublicCrawl.FindLeaksAsync(site, cdn.Address, paid));
        Assert.Contains(paid.Word, await member.Browser.Http.GetStringAsync(page));

        // An earlier release ignores this field.
        var stored = await SharedServers
            .OpenDatabase(site.Settings["ConnectionStrings__MongoDB"], "storage")
            .GetCollection<BsonDocument>("articles")
            .Find(new BsonDocument())
            .SingleAsync();
        stored["article"].AsBsonDocument.Remove("restricted");
        Assert.DoesNotContain(paid.Secrets, stored.ToJson().Contains);

        var (folder, second) = (Path.Combine(site.Folder, "backup"), new MemberSite());
        await using var copy = await StoreSite.StartAsync(second, "sqlite");
        await origin.RunAsync(0, "backup", folder);
        await copy.RunAsync(0, "restore", folder);
        Assert.Empty(await PublicCrawl.FindLeaksAsync(second, second.Address, paid));
        using var again = new TestMember(second, second.Relay, member.Email);
        await again.SignInAsync();
        Assert.Contains(paid.Word, await again.Browser.GetPageAsync(paid.Path));

        foreach (var one in new[] { site, second })
        {
            Assert.Equal(200, await ApiCall.GetStatusAsync(one, paid.Document));
            await ApiCall.SendAsync(one, $"POST /api/articles/{paid.Story.Id}/kill", new { reason = "Wrong" });
            Assert.Equal(410, await ApiCall.GetStatusAsync(one, paid.Document));
            Assert.Equal(410, await ApiCall.GetStatusAsync(one, $"/media/{paid.Picture.Id}/320.jpg"));
        }
    }
}
