using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Gateway.Cdn;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>Kill reports and CDN purges of a site that is restarted.</summary>
[Trait("level", "all")]
public sealed class KillAcrossRestartTests : IAsyncDisposable
{
    private readonly AllInOneProcess site = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = ["duration", "long"])]
    public async Task A_kill_that_the_CDN_has_not_confirmed_is_purged_after_a_crash(bool isFastly)
    {
        await using var cdn = new MockCdn(isFastly, TimeProvider.System);
        await cdn.StartAsync();
        site.Settings["Cdn__Life"] = "01:00:00";
        site.Settings["Cdn__PurgeAddress"] = cdn.Address;
        site.Settings["Cdn__PurgeHeaders__" + cdn.TokenHeader] = cdn.Token;
        await site.InitializeAsync();
        await site.ExpectAsync("the first purge", () => Task.FromResult(!cdn.Purges.IsEmpty));
        var (id, path) = await PublishAsync();
        await site.ExpectAsync("its purge", () => Task.FromResult(cdn.PurgedTags.Contains("article:" + id)));
        Assert.Equal(HttpStatusCode.OK, await cdn.GetAsync(site.Reader, path));

        cdn.Token = "expired";
        await KillAsync(id);
        await site.ExpectAsync("a warning", async () =>
            JsonNode.Parse(await site.GetTextAsync("/health/ready"))!["warnings"]!["cdn"] is not null
        );
        Assert.False(await IsCompleteAsync(id));
        Assert.Equal(HttpStatusCode.OK, await cdn.GetAsync(site.Reader, path));

        await site.Server.KillAsync();
        cdn.Token = "secret";
        cdn.Purges.Clear();
        await site.RestartAsync();
        await site.ExpectAsync("a complete report", () => IsCompleteAsync(id));
        Assert.Equal(HttpStatusCode.Gone, await cdn.GetAsync(site.Reader, path));
        Assert.DoesNotContain("site", cdn.PurgedTags);
    }

    [Fact]
    public async Task A_kill_completes_after_a_restart_under_another_name()
    {
        await site.InitializeAsync();
        var (id, _) = await PublishAsync();
        await site.Server.KillAsync();
        // The name of a process follows from its port.
        await using var next = new AllInOneProcess { Settings = { ["Data"] = site.Data } };
        await next.InitializeAsync();
        await KillAsync(id, next);
        await site.ExpectAsync("a complete report", () => IsCompleteAsync(id, next));
    }

    [Fact]
    public async Task A_receipt_that_was_lost_in_a_crash_is_asked_for_again()
    {
        // A hub that responds with 404 and so confirms nothing.
        await using var hub = new MockCdn(isFastly: true, TimeProvider.System);
        await hub.StartAsync();
        site.Settings["Syndication__Hub"] = hub.Address + "/missing";
        await site.InitializeAsync();
        var (id, _) = await PublishAsync();
        await KillAsync(id);
        await site.ExpectAsync("only the hub left", async () =>
            JsonNode.Parse(await site.Operator.GetStringAsync($"/api/articles/{id}/kill"))!["targets"]!
                .AsArray()
                .Where(target => (string?)target!["state"] != "done")
                .Select(target => (string?)target!["service"])
                .SequenceEqual(["hub"])
        );
        await site.Server.KillAsync();
        site.Settings.Clear();
        await site.RestartAsync();
        await site.ExpectAsync("a complete report", () => IsCompleteAsync(id));
    }

    [Fact]
    public async Task The_report_exists_as_soon_as_the_kill_is_accepted()
    {
        await site.InitializeAsync();
        var (id, _) = await PublishAsync();
        await KillAsync(id);
        using var report = await site.Operator.GetAsync($"/api/articles/{id}/kill");
        Assert.Equal(HttpStatusCode.OK, report.StatusCode);
    }

    public ValueTask DisposeAsync() => site.DisposeAsync();

    private async Task<(string Id, string Path)> PublishAsync()
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = "one",
                headline = "Ferry runs",
                language = "en",
                body = "<p>Hourly.</p>",
            }
        );
        return (id, await site.WaitForPathAsync(id));
    }

    private async Task KillAsync(string id, TestSite? at = null)
    {
        using var kill = await (at ?? site).Operator.DeleteAsync($"/api/articles/{id}");
        Assert.Equal(HttpStatusCode.Accepted, kill.StatusCode);
    }

    private async Task<bool> IsCompleteAsync(string id, TestSite? at = null)
    {
        using var report = await (at ?? site).Operator.GetAsync($"/api/articles/{id}/kill");
        return (bool?)JsonNode.Parse(await report.Content.ReadAsStringAsync())!["isComplete"] == true;
    }
}
