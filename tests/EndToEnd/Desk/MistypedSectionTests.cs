using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>No form takes a section that the site does not have, unless the person says so.</summary>
public sealed class MistypedSectionTests(OneProcessSite site)
{
    private readonly TestStory story = new(site);

    [Theory]
    [InlineData("Sports", false, HttpStatusCode.Conflict)]
    [InlineData("Sports", true, HttpStatusCode.OK)]
    [InlineData("sport, News", false, HttpStatusCode.OK)]
    public async Task An_invitation_asks_about_an_unknown_section(string limit, bool isMeant, HttpStatusCode status)
    {
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        await story.PostAsync(new { section = "Sport" });
        await site.SettleAsync();

        using var response = await administrator.PostFormAsync(
            "/newsroom/people",
            ("email", story.Marker + "@example.org"),
            ("role", "Editor"),
            ("sections", limit),
            (isMeant ? "newSection" : "other", "on")
        );

        Assert.Equal(status, response.StatusCode);
    }

    [Theory]
    [InlineData("publish")]
    [InlineData("section")]
    public async Task A_bulk_action_creates_no_section_unasked(string action)
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var draft = await TestDraft.CreateAsync(site, new { article = story.Create(new { section = "Sprot" }) });

        using var response = await editor.PostFormAsync(
            "/newsroom",
            ("action", action),
            ("confirm", "yes"),
            ("item", $"draft:{draft.Id}:0"),
            ("section", "Sprot")
        );

        Assert.Contains("has no section", await response.Content.ReadAsStringAsync());
        Assert.Null((await draft.SendAsync("GET"))["articleId"]);
    }
}
