using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Library;

/// <summary>The motion of a picture reaches its article, and leaves the site as its stills do.</summary>
public sealed class AnimatedPictureTests(OneProcessSite site)
{
    [Theory]
    [InlineData("POST /kill", 401)]
    [InlineData("POST /api/media/ID/kill", 402)]
    [InlineData("PATCH /api/media/ID", 403)]
    public async Task An_animation_moves_only_in_its_article_until_it_is_taken_down(string takedown, int width)
    {
        var id = (string)(await UploadAsync(SamplePictures.AnimatedGif(width)))["id"]!;
        var url = $"/media/{id}/animation.webp";
        var story = new TestStory(site);
        await story.PostAsync(new { pictures = new[] { new { mediaId = id } } });
        await story.WaitForPageAsync(url);
        Assert.DoesNotContain(url, await site.GetTextAsync("/"));
        Assert.Equal(
            await site.Operator.GetByteArrayAsync("/api/backup/pictures/" + id),
            await site.Reader.GetByteArrayAsync(url)
        );

        var isKill = takedown.EndsWith("kill", StringComparison.Ordinal);
        object body = isKill ? new { reason = "Court order" } : new { rightsEnd = site.Now.AddDays(-1) };
        await story.SendAsync(takedown.Replace("ID", id), body);
        await site.SettleAsync();
        using var response = await site.Reader.GetAsync(url);
        Assert.Equal(HttpStatusCode.Gone, response.StatusCode);
    }

    [Fact]
    public async Task An_animation_moves_also_if_it_is_the_poster_of_a_video()
    {
        var id = (string)(await UploadAsync(SamplePictures.AnimatedGif(404)))["id"]!;
        var videos = new[] { new { address = "https://video.example/quay.mp4" } };
        var story = new TestStory(site);
        await story.PostAsync(new { pictures = new[] { new { mediaId = id } }, videos });
        await story.WaitForPageAsync($"/media/{id}/animation.webp");
    }

    [Fact]
    public async Task The_response_to_ten_thousand_frames_names_the_omission()
    {
        var uploaded = await UploadAsync(SamplePictures.LongGif(10_000, 64));
        Assert.Equal("LargeAnimation", (string?)uploaded["omissions"]![0]!["kind"]);
        using var response = await site.Reader.GetAsync($"/media/{uploaded["id"]}/animation.webp");
        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    private async Task<JsonNode> UploadAsync(byte[] content)
    {
        using var file = new ByteArrayContent(content);
        using var response = await site.Operator.PostAsync("/api/media", file);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
    }
}
