using System.Net;
using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using NetVips;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Library;

/// <summary>The media library by its API and its forms, and what readers get of it.</summary>
public abstract class MediaLibraryTests(TestSite site)
{
    [Fact, Trait("level", "quick")]
    public async Task An_upload_is_found_by_the_words_in_its_file_and_tells_no_place()
    {
        Assert.Contains("exif-ifd3-GPSLatitude", ListTraces(TestPicture.CreateFile("Ferry")));
        Assert.Contains(TaggedPictures.City, ListTraces(TestPicture.CreateFile("Ferry")));
        var (older, picture) = (await TestPicture.UploadAsync(site), await TestPicture.UploadAsync(site, "Fähre كشتي"));

        var item = await picture.SendAsync("GET");
        Assert.Equal(
            ("Fähre كشتي " + picture.Word, "Courier", "IMG_0042.jpg", null),
            (item["caption"], item["credit"], item["fileName"], item["alt"])
        );
        foreach (var words in new[] { "FAHRE", "courier", "img_0042", "کشتی" })
            Assert.Equal([picture.Id], await picture.SearchAsync($"filter=no-alt&q={words}+{picture.Word[3..20]}"));
        foreach (var query in new[] { "q=" + TaggedPictures.City, "q=%25", "q=.*", "kind=video&q=" + picture.Word })
            Assert.Empty(await picture.SearchAsync(query));
        var first = await picture.Story.SendAsync("GET /api/media?q=img_0042&limit=1");
        Assert.Equal(picture.Id, first["items.0.id"]);
        Assert.Equal([older.Id], await picture.SearchAsync("q=img_0042&limit=1&after=" + first["next"]));

        Assert.Empty(ListTraces(await site.Operator.GetByteArrayAsync("/api/backup/pictures/" + picture.Id)));
        foreach (var name in new[] { "960.jpg", "320-1x1.webp", "320-16x9.avif" })
        {
            using var rendition = await Poll.ForAsync("the finished " + name, async () =>
                await site.Reader.GetAsync($"/media/{picture.Id}/{name}") is { Headers.ETag: not null } done
                    ? done
                    : null
            );
            Assert.Empty(ListTraces(await rendition.Content.ReadAsByteArrayAsync()));
        }
    }

    [Fact]
    public async Task A_change_keeps_other_fields_and_a_wrong_or_late_one_changes_nothing()
    {
        var picture = await TestPicture.UploadAsync(site);
        var changed = await picture.SendAsync("PATCH", """{"alt":"","credit":null}""", "If-Match: \"1\"");
        Assert.Equal(("", null, "Ferry " + picture.Word), (changed["alt"], changed["credit"], changed["caption"]));
        Assert.Contains("ETag: \"2\"", changed.Headers);
        Assert.Empty(await picture.SearchAsync("filter=no-alt&q=" + picture.Word));

        var late = await picture.SendAsync("PATCH", new { rightsEnd = "2020-01-01T00:00:00Z" }, "If-Match: \"1\"");
        Assert.Equal(412, late.Status);
        string[] wrong =
        [
            """{"focus":{"x":2,"y":0}}""",
            """{"focus":{"x":0.5}}""",
            """{"rightsEnd":"soon"}""",
            """{"captoin":"A"}""",
            $$"""{"caption":"{{new string('a', 2001)}}"}""",
            "[]",
        ];
        foreach (var patch in wrong)
            Assert.Equal((patch, 400), (patch, (await picture.SendAsync("PATCH", patch)).Status));
        foreach (var query in new[] { "kind=1", "filter=all", "limit=0", "after=%21" })
            Assert.Equal(400, (await picture.Story.SendAsync("GET /api/media?" + query)).Status);
        using var again = new ByteArrayContent(TestPicture.CreateFile("Ferry " + picture.Word));
        (await site.Operator.PostAsync("/api/media", again)).EnsureSuccessStatusCode();
        Assert.Equal(changed.Text, (await picture.SendAsync("GET")).Text);
    }

    [Fact]
    public async Task A_focal_point_and_the_end_of_a_right_reach_every_page()
    {
        var picture = await TestPicture.UploadAsync(site);
        var section = "/" + picture.Story.Marker;
        var path = await picture.PublishAsync(picture.Story.Marker);
        string[] cropped = [path, section];
        string[] all = [.. cropped, section + "/feed.xml", section + "/feed.json", "/search?q=" + picture.Story.Marker];
        await WaitForPagesAsync(all, page => page.Contains(picture.Id, StringComparison.Ordinal));

        await picture.SendAsync("PATCH", new { focus = new { x = 0.8, y = 0.3 } });
        await picture.SendAsync("PATCH", new { focus = new { x = 0, y = 0.3 } });
        await WaitForPagesAsync(cropped, page => page.Contains("-16x9-0x30.jpg", StringComparison.Ordinal));
        Assert.False(await ShowsRedAsync($"/media/{picture.Id}/320-1x1-0x30.jpg"));
        await picture.SendAsync("PATCH", new { focus = new { x = 1, y = 0.3 } });
        await WaitForPagesAsync(cropped, page => page.Contains("-16x9-100x30.jpg", StringComparison.Ordinal));
        Assert.True(await ShowsRedAsync($"/media/{picture.Id}/320-1x1-100x30.jpg"));
        Assert.Equal(302, await picture.GetStatusAsync("320-1x1-5x5.jpg"));

        // Caches have the pages and the picture when the end comes, and no request announces it.
        Assert.Equal(200, await picture.GetStatusAsync());
        var end = site.Now.AddMinutes(3);
        await picture.SendAsync("PATCH", new { rightsEnd = end });
        await WaitForPagesAsync(all, page => page.Contains(picture.Id, StringComparison.Ordinal));
        Assert.Equal(200, await picture.GetStatusAsync());
        await site.AdvancePastAsync(end);
        Assert.Equal(410, await picture.GetStatusAsync());
        await WaitForPagesAsync(all, page =>
            !page.Contains(picture.Id, StringComparison.Ordinal)
            && !page.Contains(picture.Word, StringComparison.Ordinal)
        );
        Assert.Equal([picture.Id], await picture.SearchAsync("filter=rights-ended&q=" + picture.Word));
        var stored = await picture.Story.ReadAsync();
        Assert.Equal((picture.Id, picture.Id), (stored["endedMedia.0"], stored["article.pictures.0.mediaId"]));
        var export = await site.Operator.GetStringAsync("/api/export");
        Assert.Equal((true, false), (export.Contains(picture.Story.Id), export.Contains(picture.Word)));
        var hits = await picture.Story.SendAsync("GET /api/search?q=" + picture.Word);
        Assert.Equal(picture.Story.Id, hits["hits.0.id"]);
        Assert.DoesNotContain(picture.Word, hits["hits.0.extractHtml"]);
        Assert.NotEmpty(await site.Operator.GetByteArrayAsync($"/api/media/{picture.Id}/preview"));

        await picture.SendAsync("PATCH", new { rightsEnd = end.AddYears(1) });
        await WaitForPagesAsync(all, page => page.Contains(picture.Id, StringComparison.Ordinal));
        using var back = await site.ExpectValueAsync("the picture", async () =>
            await site.Reader.GetAsync($"/media/{picture.Id}/320.jpg") is { IsSuccessStatusCode: true } ok ? ok : null
        );
        Assert.Equal(TimeSpan.FromDays(1), back.Headers.CacheControl!.MaxAge);
        Assert.Equal("1", (await picture.Story.ReadAsync())["version"]);
    }

    [Fact]
    public async Task A_killed_picture_takes_its_captions_along()
    {
        var picture = await TestPicture.UploadAsync(site);
        var path = await picture.PublishAsync();
        Assert.Contains("Inside " + picture.Word, await site.GetTextAsync(path));

        await picture.Story.SendAsync($"POST /api/media/{picture.Id}/kill");

        await WaitForPagesAsync([path], page => !page.Contains(picture.Word, StringComparison.Ordinal));
        Assert.DoesNotContain(picture.Word, (await picture.Story.ReadAsync())["article.body"]);
    }

    [Fact]
    public async Task Killed_and_erased_pictures_leave_the_library_and_an_unused_one_stays()
    {
        var (killed, erased) = (await TestPicture.UploadAsync(site), await TestPicture.UploadAsync(site));
        var (shared, unused) = (await TestPicture.UploadAsync(site), await TestPicture.UploadAsync(site));
        await shared.PublishAsync();
        var story = erased.Story;
        var pictures = new[] { erased, shared }.Select(one => new { mediaId = one.Id, caption = story.Marker });
        await story.PostAsync(new { pictures });
        await story.WaitForPageAsync(shared.Id);
        Assert.Equal([shared.Id, erased.Id], await erased.SearchAsync("q=" + story.Marker));
        var uses = await story.SendAsync($"GET /api/media/{shared.Id}/uses");
        Assert.Equal((story.Id, shared.Story.Id), (uses["articles.0.articleId"], uses["articles.1.articleId"]));

        await story.SendAsync($"POST /api/media/{killed.Id}/kill");
        await story.SendAsync("POST /kill", new { reason = "Court order" });
        Assert.InRange((await story.SendAsync("POST /erase")).Status, 200, 202);
        await story.PostAsync(new { pictures, standfirst = "Sent again" });
        await site.ExpectAsync("Storage's receipt", async () =>
            (await story.SendAsync("GET"))["waiting"] is "0" or null
        );

        Assert.Equal((404, 404), ((await killed.SendAsync("GET")).Status, (await erased.SendAsync("GET")).Status));
        Assert.Equal((200, 200), ((await unused.SendAsync("GET")).Status, await unused.GetStatusAsync()));
        Assert.Equal([shared.Id], await shared.SearchAsync("q=" + shared.Word));
        var stored = await site.Operator.GetStringAsync("/api/backup/mediaEntries");
        Assert.Contains(unused.Word, stored);
        Assert.All([killed.Word, erased.Word, story.Marker], word => Assert.DoesNotContain(word, stored));
    }

    [Fact]
    public async Task Only_somebody_who_may_change_every_page_with_a_picture_ends_its_right()
    {
        var picture = await TestPicture.UploadAsync(site, "<b>Ferry</b>");
        var (page, end) = ("/newsroom/media/" + picture.Id, ("rightsEnd", "2020-01-01T10:00"));
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        await writer.SubmitAsync(page, ("version", "1"), ("caption", "<b>Ours</b>"), ("focusX", "7"), ("focusY", "9"));
        await picture.PublishAsync();
        var html = await writer.GetPageAsync(page);
        Assert.Contains("First " + picture.Story.Marker, html);
        Assert.DoesNotContain("<b>", html + await writer.GetPageAsync("/newsroom/media"));
        var item = await picture.SendAsync("GET");
        Assert.Equal("0.07", item["focus.x"]);
        var version = ("version", item["version"]!);
        Assert.Equal(HttpStatusCode.Forbidden, (await writer.PostFormAsync(page, version, end)).StatusCode);

        var key = await picture.Story.SendAsync(
            "POST /api/keys",
            """{"scopes":["read","write","kill"],"sections":["Sport"]}"""
        );
        var sport = "Authorization: Bearer " + key["key"];
        Assert.Equal(403, (await picture.SendAsync("PATCH", new { rightsEnd = end.Item2 }, sport)).Status);
        var uses = await picture.Story.SendAsync($"GET /api/media/{picture.Id}/uses", null, sport);
        Assert.Equal((null, "true"), (uses["articles.0"], uses["hasMore"]));

        using var editor = await NewsroomClient.CreateAsync(site, "editor");
        using var late = await editor.PostFormAsync(page, ("version", "1"), ("caption", "Typed words"), end);
        Assert.Equal(HttpStatusCode.PreconditionFailed, late.StatusCode);
        Assert.Contains("Typed words", await late.Content.ReadAsStringAsync());
        Assert.Equal(200, await picture.GetStatusAsync());
        await editor.SubmitAsync(page, version, end);
        await site.ExpectAsync("the end of the picture", async () => await picture.GetStatusAsync() == 410);
        Assert.Contains("media.rightsChanged", await site.Operator.GetStringAsync("/api/audit"));
    }

    // Names of the metadata in a file, and the place if its bytes have it anywhere.
    private static List<string> ListTraces(byte[] file)
    {
        using var image = Image.NewFromBuffer(file);
        string[] kinds = ["exif", "xmp", "iptc"];
        return
        [
            .. image.GetFields().Where(field => kinds.Contains(field.Split('-')[0])),
            .. file.AsSpan().IndexOf(Encoding.ASCII.GetBytes(TaggedPictures.City)) < 0
                ? []
                : new[] { TaggedPictures.City },
        ];
    }

    private async Task<bool> ShowsRedAsync(string path)
    {
        var file = await site.ExpectValueAsync(path, async () =>
            await site.Reader.GetAsync(path) is { IsSuccessStatusCode: true } ok
                ? await ok.Content.ReadAsByteArrayAsync()
                : null
        );
        using var image = Image.NewFromBuffer(file);
        using var red = (image[0] > 220) & (image[1] < 50) & (image[2] < 50);
        return red.Max() > 0;
    }

    private async Task WaitForPagesAsync(string[] paths, Func<string, bool> isRight)
    {
        foreach (var path in paths)
            await site.ExpectAsync(path, async () => isRight(await site.Reader.GetStringAsync(path)));
    }
}
