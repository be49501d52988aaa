using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Delivery of pages: compression, conditional requests, headers, fresh pages.</summary>
public abstract class PageDeliveryTests(TestSite site)
{
    [Theory, Trait("level", "quick")]
    [InlineData("br")]
    [InlineData("gzip")]
    [InlineData("identity")]
    public async Task Pages_use_the_requested_compression_and_are_revalidated_by_ETag(string encoding)
    {
        await site.WaitForPathAsync(
            await site.PostArticleAsync(
                new
                {
                    guid = "edge-encoding",
                    headline = "Encoded",
                    section = "Edge",
                    language = "en",
                    body = "<p>" + string.Join(' ', Enumerable.Repeat("compress me", 200)) + "</p>",
                }
            )
        );
        await site.ExpectTextAsync("/edge", "Encoded");
        using var request = new HttpRequestMessage(HttpMethod.Get, "/edge");
        request.Headers.AcceptEncoding.Add(new StringWithQualityHeaderValue(encoding));
        using var answer = await site.Reader.SendAsync(request);
        var bytes = await answer.Content.ReadAsByteArrayAsync();
        Assert.Equal(encoding == "identity" ? [] : [encoding], answer.Content.Headers.ContentEncoding);
        Assert.Contains("Accept-Encoding", answer.Headers.Vary);
        using Stream plain = encoding switch
        {
            "br" => new BrotliStream(new MemoryStream(bytes), CompressionMode.Decompress),
            "gzip" => new GZipStream(new MemoryStream(bytes), CompressionMode.Decompress),
            _ => new MemoryStream(bytes),
        };
        Assert.Contains("Encoded", await new StreamReader(plain).ReadToEndAsync());

        using var again = new HttpRequestMessage(HttpMethod.Get, "/edge");
        again.Headers.AcceptEncoding.Add(new StringWithQualityHeaderValue(encoding));
        again.Headers.IfNoneMatch.Add(answer.Headers.ETag!);
        using var unchanged = await site.Reader.SendAsync(again);
        Assert.Equal(HttpStatusCode.NotModified, unchanged.StatusCode);
        Assert.Empty(await unchanged.Content.ReadAsByteArrayAsync());
    }

    [Theory, Trait("level", "quick")]
    [InlineData("/")]
    [InlineData("/search?q=x")]
    [InlineData("/nothing/here")]
    [InlineData("/api/search?q=x")]
    [InlineData("/api/articles/aaaaaaaaaaaaaaaa")]
    public async Task Every_answer_has_the_security_headers(string path)
    {
        using var answer = await site.Reader.GetAsync(path);
        var policy = Assert.Single(answer.Headers.GetValues("Content-Security-Policy"));
        Assert.Contains("default-src 'none'", policy);
        Assert.DoesNotContain("unsafe", policy);
        Assert.Equal("nosniff", Assert.Single(answer.Headers.GetValues("X-Content-Type-Options")));
        Assert.True(answer.Headers.Contains("Referrer-Policy"));
        Assert.False(answer.Headers.Contains("Server"));
    }

    [Fact]
    public async Task Internal_addresses_are_not_public()
    {
        foreach (var path in new[] { "/articles/export", "/articles/aaaaaaaaaaaaaaaa/versions" })
        {
            using var answer = await site.Reader.GetAsync(path);
            Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        }
    }

    [Fact]
    public async Task A_missing_page_appears_as_soon_as_it_is_published()
    {
        var guid = "missing-" + Guid.NewGuid();
        using (var missing = await site.Reader.GetAsync("/late-section"))
            Assert.Contains(missing.StatusCode, new[] { HttpStatusCode.NotFound, HttpStatusCode.OK });
        await site.PostArticleAsync(
            new
            {
                guid,
                headline = "Late " + guid,
                section = "Late section",
                language = "en",
                body = "<p>x</p>",
            }
        );
        await site.ExpectTextAsync("/late-section", guid);
    }

    [Fact]
    public async Task Pages_reject_POST_and_ignore_unknown_parameters()
    {
        using var post = await site.Reader.PostAsync("/", new StringContent(""));
        Assert.Equal(HttpStatusCode.MethodNotAllowed, post.StatusCode);
        using var made = await site.Reader.GetAsync("/?utm_source=" + Guid.NewGuid());
        Assert.Equal(HttpStatusCode.OK, made.StatusCode);
    }
}
