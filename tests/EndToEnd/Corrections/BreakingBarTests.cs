using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

public sealed class BreakingBarTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    [Fact]
    public async Task The_bar_has_the_story_that_was_marked_last_for_six_hours_unless_it_is_retracted()
    {
        var running = await PostAsync(new { firstPublished = site.Now.AddHours(-14) });
        var alert = await PostAsync(new { urgency = 1 });
        await PostAsync(new { urgency = 1, firstPublished = site.Now.AddHours(-2) });
        Assert.Equal(alert.Id, await ReadBarAsync());

        await running.SendAsync("PATCH", new { urgency = 1 });
        Assert.Equal(running.Id, await ReadBarAsync());
        await alert.SendAsync("PATCH", new { headline = "An edit is no marking" });
        Assert.Equal(running.Id, await ReadBarAsync());
        Assert.Equal(0, (await CommandLine.RunAsync(site, "rebuild", "pages")).ExitCode);
        Assert.Equal(running.Id, await ReadBarAsync());

        await running.SendAsync("POST /notes", new { kind = "Retraction", text = "It was wrong." });
        Assert.Equal(alert.Id, await ReadBarAsync());
        await site.AdvanceAsync(TimeSpan.FromHours(6));
        await PostAsync(new { });
        Assert.Null(await ReadBarAsync());
    }

    private async Task<TestStory> PostAsync(object fields)
    {
        var story = new TestStory(site);
        await story.PostAsync(fields);
        await site.AdvanceAsync(TimeSpan.FromSeconds(2));
        return story;
    }

    private async Task<string?> ReadBarAsync()
    {
        await site.SettleAsync();
        return (await site.GetTextAsync("/")).Split("<dialog class=\"breaking\" id=\"").ElementAtOrDefault(1)?[..16];
    }
}
