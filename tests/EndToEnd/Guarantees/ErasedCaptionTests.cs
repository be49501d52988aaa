using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Services tell an erased article from one that never existed. Clients of the API cannot.</summary>
public sealed class ErasedCaptionTests(OneProcessSite site)
{
    [Fact]
    public async Task An_erased_caption_stays_out_of_the_library_when_its_source_sends_it_again()
    {
        var jpeg = SamplePictures.Jpeg(Random.Shared.Next(400, 900), Random.Shared.Next(300, 600));
        await using var server = await LocalWebServer.StartAsync(context =>
            context.Response.Body.WriteAsync(jpeg).AsTask()
        );
        var story = new TestStory(site);
        var caption = "caption" + story.Marker;
        var id = await SendItemAsync(story.Marker, caption, "First words");
        await SendItemAsync("other" + story.Marker, "", "Another story with that picture");
        Assert.Contains(caption, await SearchLibraryAsync());
        await story.SendAsync($"POST /api/articles/{id}/kill");
        Assert.Equal(200, (await story.SendAsync($"POST /api/articles/{id}/erase")).Status);

        await SendItemAsync(story.Marker, caption, "Changed words");

        Assert.DoesNotContain(caption, await SearchLibraryAsync());
        var erased = await story.SendAsync($"GET /api/articles/{id}/versions");
        Assert.Equal(404, erased.Status);
        Assert.DoesNotContain("erased", erased.Text + erased.Headers, StringComparison.OrdinalIgnoreCase);

        async Task<string> SearchLibraryAsync() => (await story.SendAsync("GET /api/media?q=" + caption)).Text;

        async Task<string> SendItemAsync(string guid, string words, string text)
        {
            var accepted = await site.PostDocumentAsync(
                $"""
                <rss version="2.0" xmlns:media="http://search.yahoo.com/mrss/"><channel>
                <title>Wire</title><link>https://wire.example/</link><language>en</language>
                <item><guid>{guid}</guid><title>{text} {guid}</title><description>{text}.</description>
                <media:content url="http://127.0.0.1:{server.Port}/a.jpg" type="image/jpeg" medium="image">
                <media:description>{words}</media:description></media:content></item>
                </channel></rss>
                """,
                "application/rss+xml"
            );
            await site.SettleAsync();
            return accepted;
        }
    }
}
