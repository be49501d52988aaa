using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Themes;

/// <summary>What surrounds a text on a site with the theme Journal and several editions.</summary>
public sealed class PageFrameTests(OneProcessSite site) : IClassFixture<OneProcessSite>, IAsyncLifetime
{
    public async ValueTask InitializeAsync()
    {
        object[] editions = [new { language = "fa", name = "پیک" }, new { language = "en-US", name = "The Bell" }];
        await site.CallAsync(
            200,
            "PATCH /api/site/settings",
            new
            {
                theme = "journal",
                accounts = true,
                editions,
            }
        );
        await TestThread.ConfigureAsync(site);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_tools_stand_between_the_text_and_the_comments()
    {
        var story = (await TestThread.PublishAsync(site)).Story;

        Assert.Matches("(?s)class=\"body\".*data-save.*id=\"comments\"", await site.GetArticlePageAsync(story.Id));
    }

    [Fact]
    public async Task The_offline_page_has_the_frame_of_its_edition()
    {
        var page = await site.GetTextAsync("/offline.fa.html");

        Assert.Matches("<title>[^<]*پیک", page);
        Assert.DoesNotContain("hreflang=\"fa\"", page);
    }

    [Fact]
    public Task Two_editions_in_one_language_have_different_names() => site.ExpectTextAsync("/", "English (US)");

    [Fact]
    public async Task The_history_tells_two_uploads_of_one_theme_apart()
    {
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");
        string[] ids = [await TestTheme.ActivateAsync(site, "One"), await TestTheme.ActivateAsync(site, "Two")];

        var page = await owner.GetPageAsync("/newsroom/settings/history");

        Assert.All(ids, id => Assert.Contains($"({id[..6]})", page));
    }
}
