using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A dry run, a chosen slug, decorative pictures and one format for reading and writing.</summary>
public abstract class ArticlePreviewTests(TestSite site)
{
    private readonly TestStory story = new(site);

    [Fact, Trait("level", "quick")]
    public async Task A_preview_cleans_resolves_uploads_and_neither_stores_nor_fetches()
    {
        var requests = 0;
        await using var elsewhere = await LocalWebServer.StartAsync(_ =>
        {
            Interlocked.Increment(ref requests);
            return Task.CompletedTask;
        });
        var (lead, inText) = (await UploadAsync(411), await UploadAsync(412));
        var preview = await story.SendAsync(
            "POST /api/preview",
            story.Create(
                new
                {
                    slug = "Own Words",
                    body = $"<p onclick=x>Text</p><img src=\"/media/{inText}\" alt=A>"
                        + $"<img src=\"http://127.0.0.1:{elsewhere.Port}/a.jpg\" alt=B>",
                    pictures = new[] { new { mediaId = lead, alt = "" } },
                }
            )
        );
        Assert.StartsWith("<p>Text</p>", preview["article.body"]);
        Assert.Equal(("411", inText), (preview["article.pictures.0.width"], preview["article.pictures.1.mediaId"]));
        Assert.EndsWith("/own-words-" + preview["article.id"], preview["article.path"]);
        Assert.Contains("own-words", preview["changes.0"]);
        Assert.StartsWith("Pictures from other sites", preview["notice"]);
        Assert.Null(preview["difference"]);
        Assert.Equal(404, (await story.SendAsync("GET /api/articles/" + preview["article.id"])).Status);
        Assert.Equal(0, requests);

        using var render = await site.Operator.PostAsync("/render", new StringContent(preview["article"]!));
        Assert.Equal(405, (int)render.StatusCode);
    }

    [Fact]
    public async Task A_preview_of_a_stored_article_shows_the_difference_only_to_a_key_that_may_read_it()
    {
        await story.SendWireAsync();
        var draft = JsonNode.Parse((await story.ReadAsync())["article"]!)!;
        var mediaId = await UploadAsync(413);
        draft["headline"] = "Edited " + story.Marker;
        draft["body"] = $"{story.Body}<img src=\"/media/{mediaId}\" alt=\"A quay\">";
        var line = "POST /api/preview?id=" + story.Id;
        var preview = await story.SendAsync(line, draft);
        Assert.Equal(("Wire", "Edited"), (preview["difference.text.0.text"], preview["difference.text.1.text"]));
        Assert.Equal((story.Id, mediaId), (preview["article.id"], preview["article.pictures.0.mediaId"]));
        Assert.Equal("1", (await story.ReadAsync())["version"]);

        foreach (
            var (rights, withId, without) in new[]
            {
                ("""{"scopes":["read"]}""", 200, 200),
                ("""{"scopes":["write"]}""", 403, 200),
                ("""{"scopes":["kill"]}""", 403, 403),
                ("""{"scopes":["read","write","kill"],"sections":["sport"]}""", 403, 200),
            }
        )
        {
            var key = await story.SendAsync("POST /api/keys", rights);
            var header = "Authorization: Bearer " + key["key"];
            Assert.Equal(withId, (await story.SendAsync(line, draft, header)).Status);
            Assert.Equal(without, (await story.SendAsync("POST /api/preview", draft, header)).Status);
            await story.SendAsync("DELETE /api/keys/" + key["id"]);
        }
        Assert.Equal(404, (await story.SendAsync("POST /api/preview?id=0000000000000000", draft)).Status);
    }

    [Fact]
    public async Task A_chosen_slug_stays_until_it_is_cleared_and_old_URLs_redirect()
    {
        await story.PostAsync(new { slug = "chosen" });
        var chosen = await site.WaitForPathAsync(story.Id);
        Assert.EndsWith("/chosen-" + story.Id, chosen);
        Assert.Equal(chosen, (await story.SendAsync("PATCH", new { headline = "Second" }))["article.path"]);
        Assert.Equal("chosen", (await story.ReadAsync())["article.slug"]);
        Assert.Equal(400, (await story.SendAsync("PATCH", new { slug = "?!" })).Status);

        var moved = (await story.SendAsync("PATCH", """{"slug": null}"""))["article.path"];
        Assert.EndsWith("/second-" + story.Id, moved);
        await site.ExpectAsync("the redirect", async () =>
        {
            using var response = await site.Reader.GetAsync(chosen);
            return response.Headers.Location?.OriginalString == moved;
        });
    }

    [Fact]
    public async Task An_empty_alt_is_kept_apart_from_a_missing_one_without_a_new_version()
    {
        var (mediaId, inText) = (await UploadAsync(414), await UploadAsync(415));
        object Describe(string? alt) =>
            new
            {
                body = $"{story.Body}<img src=\"/media/{inText}\"{(alt is null ? "" : " alt=\"\"")}>",
                pictures = new[] { new { mediaId, alt } },
            };
        Assert.Contains("no alt", (await story.PostAsync(Describe(null)))["notice"]);
        var missing = await story.ReadAsync();
        Assert.Null(missing["article.pictures.0.alt"]);
        Assert.DoesNotContain("alt=", missing["article.body"]);

        foreach (var line in (string[])["PUT", "POST /api/articles"])
        {
            Assert.Null((await story.SendAsync(line, story.Create(Describe(""))))["notice"]);
            var marked = await story.ReadAsync();
            Assert.Equal(("1", ""), (marked["version"], marked["article.pictures.0.alt"]));
            Assert.Contains("alt=\"\"", marked["article.body"]);
            await story.PostAsync(Describe(null));
            Assert.Null((await story.ReadAsync())["article.pictures.0.alt"]);
        }
    }

    [Fact]
    public async Task PATCH_takes_what_GET_gave_and_PUT_restores_a_version_with_its_pictures()
    {
        var (mediaId, inText) = (await UploadAsync(416), await UploadAsync(417));
        await story.PostAsync(
            new
            {
                slug = "first",
                bylines = "Mara Velde",
                body = $"{story.Body}<img src=\"/media/{inText}\" alt=\"A tram\">",
                pictures = new[]
                {
                    new
                    {
                        mediaId,
                        alt = "A quay",
                        caption = "The quay",
                    },
                },
            }
        );
        var first = await story.ReadAsync();
        Assert.Equal("1", (await story.SendAsync("PATCH", first["article"]))["article.version"]);
        Assert.Null((await story.SendAsync("PUT", story.Create(new { headline = "Second" })))["article.pictures.0"]);

        await story.SendAsync("PUT", (await story.SendAsync("GET /versions/1"))["article"]);
        var restored = await story.ReadAsync();
        Assert.Equal(("3", inText), (restored["version"], restored["article.pictures.1.mediaId"]));
        foreach (
            var field in (string[])["path", "article.headline", "article.bylines", "article.body", "article.pictures"]
        )
            Assert.Equal(first[field], restored[field]);
    }

    private async Task<string> UploadAsync(int width)
    {
        using var content = new ByteArrayContent(SamplePictures.Jpeg(width, 200));
        content.Headers.ContentType = new("image/jpeg");
        using var response = await site.Operator.PostAsync("/api/media", content);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!["id"]!.ToString();
    }
}
