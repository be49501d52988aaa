using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.AspNetCore.Http;
using NetVips;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Pictures from a test server are imported or left out. Readers only get them from the site.</summary>
public abstract partial class PictureDeliveryTests(TestSite site, ITestOutputHelper output)
    : WebServerTestBase(site.TestHostName)
{
    private readonly string run = Guid.NewGuid().ToString("N")[..8];
    private readonly TaskCompletionSource late = new();

    [Fact]
    public async Task Pictures_of_every_format_are_served_in_the_sizes_that_the_page_states()
    {
        string[] names = ["large.jpg", "clear.png", "moving.gif", "print.jpg", "phone.jpg"];
        Assert.NotEmpty(LargeJpeg.Value);
        var id = await site.PostArticleAsync(
            Article(
                "All kinds",
                [names[0]],
                string.Concat(
                    names
                        .Skip(1)
                        .Select(name =>
                            $"<figure><img src=\"{Picture(name)}\" alt=\"{name}\"><figcaption>Of {name}</figcaption></figure>"
                        )
                )
            )
        );
        // On a slow machine, the largest picture may arrive after its article.
        var page = await site.ExpectValueAsync("all pictures", async () =>
            await GetArticleHtmlAsync(id) is var now && Picture().Count(now) == names.Length ? now : null
        );
        var pictures = Picture().Matches(page).Select(match => match.Value).ToList();
        Assert.DoesNotContain($":{Port}/", page);
        Assert.Contains("fetchpriority=\"high\"", pictures[0]);
        Assert.All(pictures.Skip(1), picture => Assert.Contains("loading=\"lazy\"", picture));

        var renditions = 0;
        foreach (var picture in pictures)
        {
            var (width, height) = (Number(picture, "width"), Number(picture, "height"));
            // The smallest and the largest in each format.
            foreach (
                var (address, named) in Candidates(picture)
                    .GroupBy(candidate => candidate.Address[^4..])
                    .SelectMany(format => format.Take(1).Append(format.Last()))
            )
            {
                // Until the AVIF exists, its address returns a WebP that may be cached for a minute.
                using var answer = await Poll.ForAsync("the finished " + address, async () =>
                {
                    var rendition = await site.Reader.GetAsync(address);
                    Assert.True(rendition.IsSuccessStatusCode, address);
                    return rendition.Headers.CacheControl!.ToString().Contains("immutable", StringComparison.Ordinal)
                        ? rendition
                        : null;
                });
                using var image = Image.NewFromBuffer(await answer.Content.ReadAsByteArrayAsync());
                Assert.Equal(named, image.Width);
                Assert.InRange(image.Height, (double)named * height / width - 1, (double)named * height / width + 1);
                Assert.DoesNotContain(image.GetFields(), field => field.StartsWith("exif", StringComparison.Ordinal));
                renditions++;
            }
        }
        output.WriteLine(
            $"{site.Shape}: {pictures.Count} pictures in {renditions} renditions, version {(await site.GetReceiptsAsync(id))["version"]}"
        );

        var (first, _) = Candidates(pictures[0])[0];
        using var once = await site.Reader.GetAsync(first);
        using var again = new HttpRequestMessage(HttpMethod.Get, first)
        {
            Headers = { IfNoneMatch = { once.Headers.ETag! } },
        };
        using var unchanged = await site.Reader.SendAsync(again);
        Assert.Equal(HttpStatusCode.NotModified, unchanged.StatusCode);
        var medium = first[..first.LastIndexOf('/')];
        foreach (var other in new[] { "/321.avif", "/320.png", "/master", "/320-9x16.jpg", "" })
        {
            using var none = await site.Reader.GetAsync(medium + other);
            Assert.Equal(HttpStatusCode.NotFound, none.StatusCode);
        }
    }

    [Fact]
    public async Task Unusable_pictures_are_left_out_and_their_captions_stay()
    {
        string[] names = ["bomb.png", "setup.exe.jpg", "drawing.svg", "broken.jpg", "missing.jpg"];
        var id = await site.PostArticleAsync(
            Article(
                "Traps",
                names,
                $"<p>Words.</p><figure><img src=\"{Picture("bomb.jpg")}\" alt=\"\"><figcaption>Of a bomb</figcaption></figure><p><a href=\"https://example.org/\"><img src=\"{Picture("missing-too.jpg")}\" alt=\"\"></a></p>"
            )
        );
        var page = await GetArticleHtmlAsync(id);
        Assert.DoesNotContain("<img", page);
        Assert.DoesNotContain($":{Port}/", page);
        Assert.All(names, name => Assert.Contains($"Caption of {name}", page));
        Assert.Contains("<figure><figcaption>Of a bomb</figcaption></figure>", page);
        var changes = (await site.GetReceiptsAsync(id))["changes"]!.ToJsonString();
        Assert.Contains("setup.exe.jpg was left out. It is a program", changes);
    }

    [Fact]
    public async Task A_picture_whose_server_stalls_is_left_out_and_its_caption_stays()
    {
        var page = await GetArticleHtmlAsync(
            await site.PostArticleAsync(Article("Stalls", ["stalls.jpg"], "<p>Words.</p>"))
        );
        Assert.DoesNotContain("<img", page);
        Assert.DoesNotContain($":{Port}/", page);
        Assert.Contains("Caption of stalls.jpg", page);
    }

    [Fact]
    public async Task A_late_picture_is_added_without_marking_the_article_as_updated()
    {
        var id = await site.PostArticleAsync(Article("Late", ["late.jpg"], "<p>Words.</p>"));
        // The site cannot settle while it waits for the picture.
        var early = await Poll.ForAsync("the page", () =>
        {
            site.SkipTime(site.PicturePatience / 8);
            return site.GetArticlePageAsync(id);
        });
        Assert.DoesNotContain("<picture>", CutArticle(early));
        late.SetResult();
        await site.ExpectAsync("the late picture", async () =>
            (await GetArticleHtmlAsync(id)).Contains("<picture>", StringComparison.Ordinal)
        );
        Assert.DoesNotContain("class=\"meta updated\"", await GetArticleHtmlAsync(id));
        // The page may be visible before the receipt.
        await site.ExpectAsync("its receipt", async () =>
            (await site.GetReceiptsAsync(id))["version"]!.GetValue<int>() > 1
        );
        Assert.Equal(2, (await site.GetReceiptsAsync(id))["version"]!.GetValue<int>());
    }

    [Fact, Trait("level", "quick")]
    public async Task An_uploaded_picture_can_be_used_by_its_id()
    {
        using var content = new ByteArrayContent(SamplePictures.Jpeg(1_300, 900));
        content.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
        using var keyless = await site.Reader.PostAsync("/api/media", content);
        Assert.Equal(HttpStatusCode.Unauthorized, keyless.StatusCode);

        using var answer = await site.Operator.PostAsync("/api/media?focus=0.8,0.3", content);
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
        var brought = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
        Assert.Equal((1300, 0.8), (brought["width"]!.GetValue<int>(), brought["focus"]!["x"]!.GetValue<double>()));
        using var rendition = await site.Reader.GetAsync(answer.Headers.Location);
        Assert.Equal("image/jpeg", rendition.Content.Headers.ContentType!.MediaType);

        var id = await site.PostArticleAsync(
            new
            {
                guid = $"{run}-brought",
                headline = "Brought",
                section = $"Pictures {run}",
                language = "en",
                body = "<p>x</p>",
                pictures = new[] { new { mediaId = brought["id"]!.GetValue<string>(), alt = "A square" } },
            }
        );
        Assert.Contains($"/media/{brought["id"]}/1280.avif 1280w", await WaitForPageAsync(id));

        using var program = await site.Operator.PostAsync(
            "/api/media",
            new ByteArrayContent(SamplePictures.Executable)
        );
        Assert.Equal(HttpStatusCode.UnsupportedMediaType, program.StatusCode);
        Assert.Contains("program", await program.Content.ReadAsStringAsync());
    }

    private object Article(string headline, string[] pictures, string body) =>
        new
        {
            guid = $"{run}-{headline}",
            headline,
            section = $"Pictures {run}",
            language = "en",
            body,
            firstPublished = "2026-05-03T08:00:00Z",
            pictures = pictures.Select(name => new { address = Picture(name), caption = $"Caption of {name}" }),
        };

    private string Picture(string name) => GetAddress($"/{run}/{name}");

    // The article alone, without the related ones below it, which may have pictures of their own.
    private async Task<string> GetArticleHtmlAsync(string id) => CutArticle(await WaitForPageAsync(id));

    private static string CutArticle(string page)
    {
        var start = page.IndexOf("<article class=\"story", StringComparison.Ordinal);
        return start < 0 ? "" : page[start..page.IndexOf("</article>", start, StringComparison.Ordinal)];
    }

    private Task<string> WaitForPageAsync(string id) =>
        site.ExpectValueAsync($"the page of {id}", () => site.GetArticlePageAsync(id));

    private static readonly Lazy<byte[]> LargeJpeg = new(() => SamplePictures.Jpeg(6_000, 4_000));

    private static int Number(string markup, string attribute) =>
        int.Parse(Regex.Match(markup, $" {attribute}=\"([0-9]+)\"").Groups[1].Value, CultureInfo.InvariantCulture);

    private static List<(string Address, int Width)> Candidates(string picture) =>
        [
            .. Candidate()
                .Matches(picture)
                .Select(match =>
                    (match.Groups[1].Value, int.Parse(match.Groups[2].Value, CultureInfo.InvariantCulture))
                ),
        ];

    protected override async Task RespondAsync(HttpContext context)
    {
        var name = context.Request.Path.Value!.Split('/')[^1];
        if (name == "stalls.jpg")
        {
            site.ExpireFetches();
            await Task.Delay(Timeout.Infinite, context.RequestAborted);
        }
        if (name == "late.jpg")
            await late.Task.WaitAsync(context.RequestAborted);
        var content = name switch
        {
            "large.jpg" => LargeJpeg.Value,
            "clear.png" => SamplePictures.PngWithAlpha(),
            "moving.gif" => SamplePictures.AnimatedGif(),
            "print.jpg" => SamplePictures.CmykJpeg(profile: true),
            "phone.jpg" => SamplePictures.PhoneJpeg(),
            "late.jpg" => SamplePictures.Jpeg(500, 400),
            "bomb.png" => SamplePictures.PngBomb(10_000, 10_000),
            "bomb.jpg" => SamplePictures.JpegBomb(10_000, 10_000),
            "setup.exe.jpg" => SamplePictures.Executable,
            "drawing.svg" => SamplePictures.Svg,
            "broken.jpg" => SamplePictures.Jpeg()[..4_000],
            _ => [],
        };
        // The server's content type is ignored.
        context.Response.ContentType = "image/jpeg";
        context.Response.StatusCode = content.Length == 0 ? 404 : 200;
        await context.Response.Body.WriteAsync(content);
    }

    // An animation is followed by its hidden still.
    [GeneratedRegex("(?<!<span hidden>)<picture>.*?</picture>")]
    private static partial Regex Picture();

    [GeneratedRegex("(/media/[0-9a-f]{32}/[^ \"]+) ([0-9]+)w")]
    private static partial Regex Candidate();
}
