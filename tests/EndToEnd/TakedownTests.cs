using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Killed articles and pictures are gone from every output, and each process confirms it.</summary>
public abstract class TakedownTests(TestSite site)
{
    private readonly string marker = "mark" + Guid.NewGuid().ToString("N")[..12];

    // Addresses that must have the marker while the article is public.
    private string[] Outputs =>
        [
            "/",
            "/latest",
            $"/{marker}",
            $"/{marker}/feed.xml",
            $"/topics/{marker}",
            $"/authors/{marker}",
            "/corrections",
            "/corrections/feed.xml",
            "/feed.xml",
            "/feed.atom",
            "/feed.json",
            "/feed.ninjs.json",
            "/feed.newsml.xml",
            "/sitemaps/news.xml",
            $"/sitemaps/{site.Now.UtcDateTime:yyyy-MM}.xml",
            "/tv/roku.json",
            "/tv/roku-search.json",
            "/tv/mrss.xml",
            $"/search?q={marker}",
            $"/api/search?q={marker}",
        ];

    private async Task<string> PostAsync(object[]? pictures = null) =>
        await site.PostArticleAsync(
            new
            {
                guid = marker,
                headline = $"Report {marker}",
                section = marker,
                language = "en",
                urgency = 1,
                body = $"<p>Words about {marker}.</p>",
                bylines = new[] { marker },
                topics = new[] { marker },
                pictures = pictures ?? [],
                videos = new[]
                {
                    new
                    {
                        address = $"https://video.example/{marker}.mp4",
                        type = "video/mp4",
                        title = marker,
                        duration = 92,
                        width = 1920,
                        height = 1080,
                        poster = "https://video.example/poster.jpg",
                    },
                },
            }
        );

    [Fact, Trait("level", "quick"), Trait("guards", "kill")]
    public async Task A_killed_article_is_gone_from_every_output_and_every_process_confirms_it()
    {
        var id = await PostAsync();
        await site.WaitForPathAsync(id);
        using (
            var note = await site.Operator.PostAsJsonAsync(
                $"/api/articles/{id}/notes",
                new { kind = "Correction", text = $"It is about {marker}. Not about owls." }
            )
        )
            Assert.True(note.IsSuccessStatusCode, await note.Content.ReadAsStringAsync());
        // Breaking news also stands above the pages of other articles.
        var other = await site.PostArticleAsync(
            new
            {
                guid = "other-" + marker,
                headline = "A harbour opens",
                section = "News",
                language = "en",
                body = "<p>Boats come in.</p>",
            }
        );
        string[] outputs = [.. Outputs, await site.WaitForPathAsync(other)];
        foreach (var output in outputs)
            await site.ExpectAsync($"the article at {output}", () => HasMarkerAsync(output));

        using (
            var kill = await site.Operator.PostAsJsonAsync(
                $"/api/articles/{id}/kill",
                new { reason = "Letter of 3 May", kind = "Legal" }
            )
        )
            Assert.Equal(HttpStatusCode.Accepted, kill.StatusCode);
        var report = await site.ExpectValueAsync("the receipts of all processes", async () =>
        {
            using var answer = await site.Operator.GetAsync($"/api/articles/{id}/kill");
            return
                answer.IsSuccessStatusCode
                && JsonNode.Parse(await answer.Content.ReadAsStringAsync())! is var state
                && state["isComplete"]!.GetValue<bool>()
                ? state
                : null;
        });
        // No waiting here: the receipts already say that the article is gone.
        foreach (var output in outputs)
            Assert.False(await HasMarkerAsync(output), $"{output} still has the article. {report}");
        Assert.Equal("Letter of 3 May", report["reason"]!.GetValue<string>());
        Assert.Equal(
            ["gateway", "hub", "rendering", "search", "storage"],
            report["targets"]!.AsArray().Select(target => target!["service"]!.GetValue<string>()).Distinct().Order()
        );
    }

    private async Task<bool> HasMarkerAsync(string path)
    {
        using var answer = await site.Reader.GetAsync(path);
        var text = await answer.Content.ReadAsStringAsync();
        // More than a thousand articles of two days are in several sitemaps; the first one has the newest.
        if (text.Contains("<sitemapindex", StringComparison.Ordinal))
            return await HasMarkerAsync("/sitemaps/news-1.xml");
        // Headline or address: pages of searches repeat the marker itself, because it is their query.
        return text.Contains($"Report {marker}", StringComparison.Ordinal)
            || text.Contains($"report-{marker}", StringComparison.Ordinal);
    }

    [Fact, Trait("level", "quick")]
    public async Task A_killed_picture_is_gone_from_its_address_and_its_articles_and_is_refused_for_ever()
    {
        using var picture = new ByteArrayContent(SamplePictures.Jpeg(Random.Shared.Next(700, 1_400), 600));
        picture.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
        using var uploaded = await site.Operator.PostAsync("/api/media", picture);
        var mediaId = JsonNode.Parse(await uploaded.Content.ReadAsStringAsync())!["id"]!.GetValue<string>();
        var id = await PostAsync([new { mediaId, caption = "The mayor." }]);
        // The article's video leads, with the picture as its still.
        var address = $"/media/{mediaId}/640-16x9.jpg";
        await site.ExpectAsync("the page with its picture", async () =>
            (await site.GetArticlePageAsync(id))?.Contains(address, StringComparison.Ordinal) == true
        );
        using (var before = await site.Reader.GetAsync(address))
            Assert.Equal(HttpStatusCode.OK, before.StatusCode);

        using (
            var kill = await site.Operator.PostAsJsonAsync($"/api/media/{mediaId}/kill", new { reason = "No licence" })
        )
            Assert.True(kill.IsSuccessStatusCode, await kill.Content.ReadAsStringAsync());
        using (var after = await site.Reader.GetAsync(address))
            Assert.Equal(HttpStatusCode.Gone, after.StatusCode);
        await site.ExpectAsync("the page without its picture", async () =>
            (await site.GetArticlePageAsync(id))?.Contains(mediaId, StringComparison.Ordinal) == false
        );
        using var again = await site.Operator.PostAsync("/api/media", picture);
        Assert.Equal(HttpStatusCode.Gone, again.StatusCode);
    }
}
