using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Urls;

/// <summary>Static pages that are kept through the API.</summary>
public abstract class StaticPageTests(TestSite site)
{
    private const string Api = "/api/site/pages";

    private readonly string name = "p" + Guid.NewGuid().ToString("N")[..10];

    [Fact, Trait("level", "quick")]
    public async Task A_page_is_public_only_while_it_is_published()
    {
        using var upload = await site.Operator.PostAsync(
            "/api/media",
            new ByteArrayContent(SamplePictures.Jpeg(1_300, 900))
        );
        var picture = JsonNode.Parse(await upload.Content.ReadAsStringAsync())!["id"];
        var (url, page) = ($"/{name}/team", $"{Api}/{name}.team");
        await site.CallAsync(
            201,
            "POST " + Api,
            new
            {
                path = $"/{name}/Team/",
                title = $"<b>{name}",
                body = $"<p onclick=\"x()\">We write.<script>x()</script></p><img src=\"/media/{picture}\" alt=\"Us\">",
                isDraft = true,
                formerUrls = new[] { $"/{name}-old" },
            }
        );
        await site.ExpectAsync("404", url, $"/{name}-old");
        Assert.DoesNotContain(name, await site.GetTextAsync("/") + await site.GetTextAsync("/sitemap-lists.xml"));

        await site.CallAsync(200, "PATCH " + page, new { isDraft = false }, "If-Match: \"1\"");
        await site.CallAsync(412, "PATCH " + page, new { title = "Lost" }, "If-Match: \"1\"");
        await site.ExpectTextAsync("/", $"<a href=\"{url}\">&lt;b&gt;{name}</a>");
        await site.ExpectTextAsync("/sitemap-lists.xml", url);
        await site.ExpectAsync("301 " + url, $"/{name}-old");
        var html = await site.GetTextAsync(url);
        Assert.Contains("<p>We write.</p>", html);
        Assert.Contains($"/media/{picture}/1280.avif", html);

        await site.CallAsync(200, "PATCH " + page, new { isHidden = true, body = "<p>We print.</p>" });
        await site.ExpectTextAsync("/", name, isThere: false);
        await site.ExpectTextAsync(url, "We print.");
        Assert.DoesNotContain($"/media/{picture}", await site.GetTextAsync(url));

        await site.CallAsync(200, "PATCH " + page, new { isDraft = true });
        await site.ExpectAsync("404", url);
        await site.ExpectTextAsync("/sitemap-lists.xml", name, isThere: false);
    }

    [Fact]
    public async Task A_kill_removes_a_picture_and_its_caption_from_a_page_and_leaves_others()
    {
        TestPicture[] pictures = [await TestPicture.UploadAsync(site), await TestPicture.UploadAsync(site)];
        var figures = pictures.Select(one =>
            $"<figure><img src=\"/media/{one.Id}\" alt=\"Us\"><figcaption>{one.Word}</figcaption></figure>"
        );
        var body = "<p>We write.</p>" + string.Concat(figures);
        await site.CallAsync(
            201,
            "POST " + Api,
            new
            {
                path = name,
                title = name,
                body,
            }
        );
        await site.ExpectTextAsync("/" + name, pictures[0].Word);

        await site.CallAsync(200, $"POST /api/media/{pictures[0].Id}/kill", new { reason = "Court order" });

        await site.ExpectTextAsync("/" + name, pictures[0].Id, isThere: false);
        foreach (
            var text in new[]
            {
                await site.GetTextAsync("/" + name),
                await site.Operator.GetStringAsync($"{Api}/{name}"),
            }
        )
        {
            Assert.All([pictures[0].Id, pictures[0].Word], word => Assert.DoesNotContain(word, text));
            Assert.All([pictures[1].Id, pictures[1].Word, "We write."], word => Assert.Contains(word, text));
        }
        await site.CallAsync(204, $"DELETE {Api}/{name}");
    }

    [Fact]
    public async Task Renamed_and_merged_pages_redirect_and_never_loop()
    {
        var (a, b, c, other) = (name + "-a", name + "-b", name + "-c", name + "-other");
        await site.CallAsync(
            201,
            "POST " + Api,
            new
            {
                title = a,
                body = "Kept.",
                isHidden = true,
            }
        );
        await site.CallAsync(201, "POST " + Api, new { title = other, isHidden = true });
        await site.CallAsync(409, $"PATCH {Api}/{a}", new { path = other });
        await site.CallAsync(409, $"PATCH {Api}/{a}", new { path = "search" });
        await site.CallAsync(200, $"PATCH {Api}/{a}", new { path = b });
        await site.CallAsync(200, $"PATCH {Api}/{b}", new { path = c });
        await site.ExpectAsync("301 /" + c, "/" + b, "/" + a);
        await site.CallAsync(409, "POST /api/site/redirects", new { from = "/" + c, to = "/" + a });

        await site.CallAsync(200, $"PATCH {Api}/{c}", new { path = a });
        await site.ExpectAsync("301 /" + a, "/" + c, "/" + b);
        await site.ExpectTextAsync("/" + a, "Kept.");

        await site.CallAsync(409, $"POST {Api}/{a}/merge", new { into = a });
        await site.CallAsync(200, $"POST {Api}/{a}/merge", new { into = other });
        await site.ExpectAsync("301 /" + other, "/" + a, "/" + b, "/" + c);
        await site.CallAsync(404, $"GET {Api}/{a}");
    }

    [Fact]
    public async Task The_footer_has_the_pages_in_their_order()
    {
        var (first, second) = (name + "-z", name + "-a");
        foreach (var title in new[] { first, second })
            await site.CallAsync(201, "POST " + Api, new { title });
        await site.ExpectTextAsync("/", $"{first}</a></li><li><a href=\"/{second}\">");
        await site.CallAsync(204, $"PUT {Api}/order", new { ids = new[] { second, first } });
        await site.ExpectTextAsync("/", $"{second}</a></li><li><a href=\"/{first}\">");
        foreach (var id in new[] { first, second })
            await site.CallAsync(204, $"DELETE {Api}/{id}");
        await site.ExpectTextAsync("/", name, isThere: false);
    }

    [Fact]
    public async Task A_key_with_sections_reaches_only_the_pages_below_them()
    {
        await site.CallAsync(201, "POST " + Api, new { title = name, isDraft = true });
        var key = await site.CallAsync(
            201,
            "POST /api/keys",
            new
            {
                label = name,
                scopes = new[] { "read", "write" },
                sections = new[] { "sport" },
            }
        );
        var header = "Authorization: Bearer " + key["key"];
        Assert.DoesNotContain(name, (await site.CallAsync(200, "GET " + Api, header: header)).Text);
        await site.CallAsync(403, $"GET {Api}/{name}", header: header);
        await site.CallAsync(403, $"DELETE {Api}/{name}", header: header);
        await site.CallAsync(
            201,
            "POST " + Api,
            new
            {
                title = "Rules",
                path = "sport/" + name,
                isDraft = true,
            },
            header
        );
        await site.CallAsync(403, $"PATCH {Api}/sport.{name}", new { path = name + "-top" }, header);
        await site.CallAsync(403, $"PUT {Api}/order", new { ids = new[] { name } }, header);
        await site.CallAsync(403, "GET /api/site/redirects", header: header);
    }
}
