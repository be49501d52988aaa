using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Library;

/// <summary>The site fetches what an article names at another site.</summary>
public sealed class FetchedFileTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private readonly TestStory story = new(site);

    [Fact]
    public async Task A_picture_that_was_still_downloading_at_a_restart_is_added_afterwards()
    {
        var release = new TaskCompletionSource();
        await using var server = await LocalWebServer.StartAsync(async context =>
        {
            await release.Task.WaitAsync(context.RequestAborted);
            await context.Response.Body.WriteAsync(TestPicture.CreateFile(story.Marker));
        });
        await story.PostAsync(
            new { pictures = new[] { new { address = $"http://127.0.0.1:{server.Port}/late.jpg" } } }
        );
        await Poll.ForAsync("the page", () =>
        {
            site.SkipTime(site.PicturePatience / 8);
            return site.GetArticlePageAsync(story.Id);
        });
        await Poll.UntilAsync("its receipt", async () => (await story.SendAsync("GET"))["waiting"] == "0");

        await site.Server.StopAsync();
        release.SetResult();
        await site.RestartAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.NotNull((await story.ReadAsync())["article.pictures.0.mediaId"]);
        Assert.DoesNotContain("latePictures", Collections.FindWord(site.Data, story.Marker));
    }

    [Fact]
    public async Task A_server_that_is_slow_every_time_is_waited_for()
    {
        await using var server = await StartSlowServerAsync(new byte[1234]);

        await story.PostAsync(
            new { audio = new[] { new { address = $"http://127.0.0.1:{server.Port}/{story.Marker}.mp3" } } }
        );
        await site.SettleAsync();

        Assert.Contains($"{story.Marker}.mp3\" length=\"1234\"", await site.GetTextAsync("/podcast.xml"));
    }

    [Fact]
    public async Task A_live_post_waits_for_its_slow_picture()
    {
        await using var server = await StartSlowServerAsync(TestPicture.CreateFile(story.Marker));
        await story.PostAsync(new { kind = "Live" });
        await story.ReadAsync();

        var pictures = new[] { new { address = $"http://127.0.0.1:{server.Port}/slow.jpg" } };
        var post = await story.SendAsync("POST /posts", new { body = "<p>The count begins.</p>", pictures });

        Assert.True(post["pictures.0.mediaId"] is not null, post.Text);
    }

    [Theory]
    [InlineData(null, 1234)]
    [InlineData(0, 1234)]
    [InlineData(77, 77)]
    public async Task The_podcast_has_the_size_of_an_episode_and_keeps_it_while_its_server_fails(int? size, int length)
    {
        var status = 200;
        await using var server = await LocalWebServer.StartAsync(context =>
        {
            context.Response.StatusCode = status;
            context.Response.ContentLength = 1234;
            return context.Response.Body.WriteAsync(new byte[1234]).AsTask();
        });
        var audio = new[] { new { address = $"http://127.0.0.1:{server.Port}/{story.Marker}.mp3", size } };

        foreach (var headline in new[] { "Episode", "Episode", "Corrected episode" })
        {
            await story.PostAsync(new { headline, audio });
            await site.SettleAsync();

            Assert.Contains($"{story.Marker}.mp3\" length=\"{length}\"", await site.GetTextAsync("/podcast.xml"));
            status = 503;
        }
        Assert.Equal("2", (await story.ReadAsync())["version"]);
    }

    // Each answer takes a little longer than an article waits. The clock moves in steps, so that the site can react.
    private Task<LocalWebServer> StartSlowServerAsync(byte[] file) =>
        LocalWebServer.StartAsync(async context =>
        {
            for (var step = 0; step < 22; step++)
            {
                await Task.Delay(20);
                site.SkipTime(site.PicturePatience / 20);
            }
            context.Response.ContentLength = file.Length;
            await context.Response.Body.WriteAsync(file);
        });
}
