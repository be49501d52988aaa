using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>Several people write in one text.</summary>
public sealed class CollaborationTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const int Words = 150;

    [Fact]
    public async Task Two_browsers_on_two_processes_end_with_the_same_text_despite_delays_and_lost_requests()
    {
        ServerProcess.RequireBackingServers();
        await using var site = new DistributedSite
        {
            NewsroomProcesses = 2,
            HostedServices = DistributedSite.RequiredServices,
        };
        await site.InitializeAsync();
        var gateways = new[]
        {
            await site.StartGatewayAsync(site.Newsrooms[0]),
            await site.StartGatewayAsync(site.Newsrooms[1]),
        };
        using var first = await NewsroomClient.CreateAsync(site, name: "Ada");
        using var second = await NewsroomClient.CreateAsync(site, "writer", name: "Ben");
        var article = new { headline = "Ferry", body = "<p>Start</p><p>Middle</p>" };
        var id = (string)(await first.PostJsonAsync("/newsroom/api/drafts", new { article }))["id"]!;
        await using var ada = await OpenDraft.OpenAsync(browser, new(gateways[0], first.Cookies), id);
        await using var ben = await OpenDraft.OpenAsync(browser, new(gateways[1], second.Cookies), id);
        await Assertions.Expect(ada.Page.Locator("#people")).ToContainTextAsync("Ben");

        // Ben writes at the start of Ada's paragraph, so each of his letters moves hers.
        await ben.Page.Keyboard.PressAsync("Home");
        var lost = await Task.WhenAll(WriteAsync(ada, " a{0}", seed: 1), WriteAsync(ben, "b{0} ", seed: 2));
        Assert.All(lost, count => Assert.True(count > 2, "Too few requests were lost to prove anything."));
        await Task.WhenAll(OpenDraft.WaitUntilSavedAsync(ada.Page), OpenDraft.WaitUntilSavedAsync(ben.Page));

        var numbers = Enumerable.Range(0, Words).ToList();
        var expected =
            $"{string.Concat(numbers.Select(n => $"b{n} "))}Start{string.Concat(numbers.Select(n => $" a{n}"))} Middle";
        foreach (var page in new[] { ada.Page, ben.Page })
            await Assertions
                .Expect(page.Locator(".text-body"))
                .ToHaveTextAsync(expected, new() { UseInnerText = true });
        var stored = await ada.ReadAsync();
        Assert.Equal(expected, ((string)stored["article"]!["body"]!).Replace("</p>\n<p>", " ")[3..^4]);
        Assert.Empty(stored["comments"]!.AsArray());
        await Assertions.Expect(ada.Page.Locator(".editor-cursor[data-name=Ben]")).ToHaveCountAsync(1);
        await ada.Tab.CheckAsync("together");
    }

    // Returns the number of requests and responses that were lost.
    private static async Task<int> WriteAsync(OpenDraft draft, string format, int seed)
    {
        var (random, lost) = (new Random(seed), 0);
        await draft.Page.RouteAsync("**/sync", async route =>
        {
            var (delay, fate) = (random.Next(400), random.Next(6));
            await Task.Delay(delay);
            lost += fate < 2 ? 1 : 0;
            await (
                fate == 0 ? route.AbortAsync()
                : fate == 1 ? OpenDraft.LoseResponseAsync(route)
                : route.ContinueAsync()
            );
        });
        for (var word = 0; word < Words; word++)
        {
            await draft.TypeAsync(format.Replace("{0}", $"{word}"), delay: 15);
            // A pause makes the editor save.
            if (word % 10 == 9)
                await Task.Delay(450);
        }
        await draft.Page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.Wait });
        return lost;
    }
}
