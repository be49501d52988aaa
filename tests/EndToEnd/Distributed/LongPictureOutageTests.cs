using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>Storage is down for longer than an article waits for its pictures.</summary>
[Trait("level", "all")]
public sealed class LongPictureOutageTests
{
    [Fact]
    public async Task The_picture_follows_and_is_not_reported_as_left_out()
    {
        await using var site = new HostedDistributedSite();
        await site.InitializeAsync();
        var jpeg = SamplePictures.Jpeg();
        var downloads = 0;
        await using var server = await LocalWebServer.StartAsync(context =>
        {
            Interlocked.Increment(ref downloads);
            return context.Response.Body.WriteAsync(jpeg).AsTask();
        });
        var story = new TestStory(site);

        await site.GetProgram("storage").StopAsync();
        await story.PostAsync(new { pictures = new[] { new { address = $"http://127.0.0.1:{server.Port}/a.jpg" } } });
        site.SkipTime(TimeSpan.FromMinutes(3));
        await WaitAsync("several attempts", () => Task.FromResult(Volatile.Read(ref downloads) >= 4));
        await site.GetProgram("storage").StartAsync();

        await WaitAsync("the picture", async () =>
            (await site.GetArticlePageAsync(story.Id))?.Contains("<picture>") == true
        );
        Assert.DoesNotContain("left out", (await site.GetReceiptsAsync(story.Id)).ToJsonString());

        Task WaitAsync(string what, Func<Task<bool>> ask) => Poll.UntilAsync(what, () =>
            {
                site.SkipTime(TimeSpan.FromSeconds(1));
                return ask();
            });
    }
}
