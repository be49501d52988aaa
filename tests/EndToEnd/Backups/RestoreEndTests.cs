using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A restore ends when the site shows its pages.</summary>
public sealed class RestoreEndTests
{
    [Fact]
    public async Task A_restore_does_not_wait_for_the_page_of_an_article_that_never_came_out()
    {
        var folder = TestEnvironment.CreateFolder("never-public-backup");
        await using var origin = await StoreSite.StartAsync("sqlite");
        await using var copy = await StoreSite.StartAsync("sqlite");
        var (shown, killed) = (await origin.PublishAsync("shown"), await origin.PublishAsync("killed"));
        await origin.SendAsync("POST", $"/api/articles/{killed}/kill", new { reason = "Wrong" });
        var translation = new TestStory(origin.Site);
        await translation.PostAsync(new { language = "es", translationOf = new { id = killed } });
        await origin.Site.SettleAsync();
        await origin.RunAsync(0, "backup", folder);

        await copy.RunAsync(0, "restore", folder).WaitAsync(TimeSpan.FromMinutes(1));

        Assert.NotNull(await copy.Site.GetArticlePageAsync(shown));
        Assert.Null(await copy.Site.GetArticlePageAsync(translation.Id));
    }
}
