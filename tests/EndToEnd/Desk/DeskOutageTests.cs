using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>The desk on MongoDB and RabbitMQ while other services are down.</summary>
[Trait("level", "all")]
public sealed class DeskOutageTests
{
    [Fact]
    public async Task The_desk_says_what_is_down_and_goes_on_with_the_rest()
    {
        await using var site = new DistributedSite { NewsroomProcesses = 1, HostedServices = ["storage"] };
        await site.InitializeAsync();
        using var editor = await NewsroomClient.CreateAsync(site);
        var (kept, killed) = (new TestStory(site), new TestStory(site));
        await Task.WhenAll(kept.PostAsync(), killed.PostAsync());
        await site.ExpectAsync("the index", async () => (await kept.ReadAsync())["indexed"] is not null);
        await killed.WaitForPageAsync(killed.Marker);
        var draft = await editor.CreateDraftAsync("Still here");
        // In this order, only Search finds the words.
        Assert.Equal([kept.Id], await editor.ListDeskAsync($"q={kept.Marker}+first"));

        await site["rendering"].FreezeAsync();
        var (_, receipts) = await editor.ActAsync(
            killed.Id,
            "kill",
            ("kind", "Editorial"),
            ("reason", "Wrong"),
            ("confirm", "on")
        );
        Assert.Contains("Not gone everywhere yet", receipts);
        Assert.Contains("data-pending", receipts);
        await site["rendering"].ThawAsync();
        await site.ExpectAsync("all receipts", async () =>
            !(await editor.GetPageAsync($"/newsroom/articles/{killed.Id}/kill")).Contains("data-pending")
        );

        await site["search"].KillAsync();
        Assert.Equal([kept.Id], await editor.ListDeskAsync("q=" + kept.Marker));

        var seen = await editor.ReadSeenAsync(kept.Id);
        await site["ingestion"].KillAsync();
        var page = await editor.GetPageAsync("/newsroom");
        Assert.Equal([draft], DeskForms.ReadRowIds(page));
        Assert.Contains("Articles cannot be loaded right now", page);
        Assert.DoesNotContain("Nothing is published", await editor.GetPageAsync("/newsroom?view=published"));
        var overview = await editor.GetPageAsync("/newsroom/overview");
        foreach (var part in (string[])["The reads cannot be shown", "The schedule cannot be read", "<b>0</b>"])
            Assert.Contains(part, overview);
        var (status, retry) = await editor.SendFormAsync(
            $"/newsroom/articles/{kept.Id}/note",
            ("seen", seen),
            ("kind", "Update"),
            ("text", DeskForms.Markup)
        );
        Assert.Equal(503, status);
        Assert.Contains("&lt;i id=injected&gt;", retry);
        Assert.DoesNotContain("<i id=injected", retry);

        // Only the API could tell whether News has this subsection.
        (status, retry) = await editor.SendFormAsync(
            "/newsroom/calendar",
            ("line", "Derby #News / Rowing"),
            ("plannedDay", "2071-06-01")
        );
        Assert.Equal(503, status);
        Assert.Contains("Derby #News / Rowing", retry);
    }
}
