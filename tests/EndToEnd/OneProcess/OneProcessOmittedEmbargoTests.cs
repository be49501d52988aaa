using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>The suite, and what the newsroom shows of it.</summary>
public sealed class OneProcessOmittedEmbargoTests(OneProcessSite site) : OmittedEmbargoTests(site)
{
    private readonly OneProcessSite site = site;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_source_that_drops_its_embargo_gets_an_offer_of_release_into_the_inbox(bool isEdited)
    {
        using var editor = await NewsroomClient.CreateAsync(site, "editor");
        await Story.SendWireAsync(new { embargoed = End });
        await Story.ReadAsync();
        if (isEdited)
            await Story.SendAsync("PATCH", new { dateline = "Oster" });

        await Story.SendWireAsync(new { headline = "Corrected" });

        await AssertHeldAsync(isEdited ? "Wire " + Story.Marker : "Corrected");
        Assert.Contains("Embargo dropped", await editor.GetPageAsync("/newsroom/inbox"));
        var path = $"/newsroom/api/inbox/{Story.Id}/proposal";
        Assert.Contains("names no embargo", await editor.GetPageAsync(path));

        var version = int.Parse((await Story.ReadAsync())["version"]!);
        var outcome = await editor.PostJsonAsync(
            path,
            new
            {
                action = "publish",
                state = "proposal",
                tag = "embargo",
                version,
            }
        );

        Assert.Contains("published and visible", outcome.ToJsonString());
        await Story.WaitForPageAsync("Corrected");
        var released = await Story.ReadAsync();
        Assert.Equal(("0", isEdited ? "true" : "false"), (released["proposals"], released["isKeptByDesk"]));
    }

    [Fact]
    public async Task A_draft_of_a_held_item_shows_the_reason_and_is_published_only_once_that_is_confirmed()
    {
        using var editor = await NewsroomClient.CreateAsync(site, "editor");
        var sent = await Story.SendWireAsync(new { ednote = "Embargoed until 17 May 2071" });
        using var opened = await editor.PostFormAsync(
            $"/newsroom/articles/{Story.Id}/edit",
            ("review", sent["articles.0.review.tag"]!)
        );
        var page = opened.Headers.Location!.OriginalString;
        var draft = "/api/drafts/" + page.Split('/')[^1];

        Assert.Contains("Embargoed until 17 May 2071", await editor.GetPageAsync(page));
        Assert.StartsWith("2071-05-17", (await Story.SendAsync($"GET {draft}/check"))["suggestedTime"]);
        var refused = await Story.SendAsync($"POST {draft}/publish", new { });
        Assert.Equal((409, "confirmsHolds"), (refused.Status, refused["field"]));

        Assert.Equal(200, (await Story.SendAsync($"POST {draft}/publish", new { confirmsHolds = true })).Status);
        await Story.WaitForPageAsync("Wire");
    }
}
