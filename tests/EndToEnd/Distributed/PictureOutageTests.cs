using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>An article with a picture comes while Storage is down.</summary>
[Collection("distributed processes")]
[Trait("level", "all")]
public sealed class PictureOutageTests(TracedSite site)
{
    [Fact]
    public async Task A_picture_received_during_a_Storage_outage_is_shown_afterwards()
    {
        var jpeg = SamplePictures.PhoneJpeg();
        await using var server = await LocalWebServer.StartAsync(context =>
            context.Response.Body.WriteAsync(jpeg).AsTask()
        );
        var story = new TestStory(site);
        await site["storage"].KillAsync();
        var id = await site.PostArticleAsync(
            story.Create(new { pictures = new[] { new { address = $"http://127.0.0.1:{server.Port}/phone.jpg" } } })
        );
        await site.ResumeAsync("storage");
        // Only the article counts, because related ones below it may have pictures of their own.
        await site.ExpectAsync("the picture", async () =>
            (await site.GetArticlePageAsync(id))
                ?.Split("<article class=\"story")[1]
                .Split("</article>")[0]
                .Contains("<picture>") == true
        );
    }
}
