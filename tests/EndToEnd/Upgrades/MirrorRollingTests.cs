using System.Net;
using System.Net.Http.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Upgrades;

[Collection("whole machine")]
[Trait("duration", "long")]
public sealed class MirrorRollingTests
{
    [Theory]
    [InlineData("ingestion")]
    [InlineData("gateway rendering")]
    public async Task A_mirror_keeps_its_state_and_can_be_switched_between_releases_and_after_a_rollback(string first)
    {
        var release = Environment.GetEnvironmentVariable("BROADSHEET_TEST_RELEASE");
        Assert.SkipWhen(string.IsNullOrEmpty(release), "No BROADSHEET_TEST_RELEASE: see tests/release/setup --help.");
        await using var site = new DistributedSite { IsBalanced = true, Release = Path.GetFullPath(release) };
        await site.InitializeAsync();
        await SwitchAsync(site, on: false);

        string[] programs = ["ingestion", "gateway", "rendering"];
        await ReplaceAsync(first.Split(' '), null);
        await ReplaceAsync(programs.Except(first.Split(' ')), null);
        await ReplaceAsync(first.Split(' '), Path.GetFullPath(release));

        async Task ReplaceAsync(IEnumerable<string> replaced, string? version)
        {
            site.Release = version;
            foreach (var program in replaced)
                await site.ReplaceAsync(program);
            await ExpectAsync(site, on: false);
            await SwitchAsync(site, on: true);
            await SwitchAsync(site, on: false);
        }
    }

    private static async Task SwitchAsync(TestSite site, bool on)
    {
        await Poll.UntilAsync("the switch", async () =>
        {
            using var response = await site.Operator.PutAsJsonAsync("/api/mirrors/" + site.Mirror.Host, new { on });
            return response.IsSuccessStatusCode;
        });
        await ExpectAsync(site, on);
    }

    private static Task ExpectAsync(TestSite site, bool on) =>
        Poll.UntilAsync($"a mirror that is {(on ? "on" : "off")} at the gateway and in Rendering", async () =>
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "/") { Headers = { Host = site.Mirror.Host } };
            using var page = await site.Reader.SendAsync(request);
            using var list = await site.Reader.GetAsync("/_mirrors.json");
            var isListed = (await list.Content.ReadAsStringAsync()).Contains(site.Mirror.Authority);
            var status = on ? HttpStatusCode.OK : HttpStatusCode.MisdirectedRequest;
            return page.StatusCode == status && list.IsSuccessStatusCode && isListed == on;
        });
}
