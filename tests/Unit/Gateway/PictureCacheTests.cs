using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Cache;
using Broadsheet.Tests.Unit.Gateway.Fast;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Broadsheet.Tests.Unit.Gateway.PictureGatewayFixture;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>The gateway caches pictures.</summary>
public sealed class PictureCacheTests(PictureGatewayFixture edge) : IClassFixture<PictureGatewayFixture>
{
    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(30);

    private readonly string id = Guid.NewGuid().ToString("N");
    private readonly byte[] content = RandomNumberGenerator.GetBytes(5_000);
    private readonly TaskCompletionSource arrived = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource released = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private string Path => $"/media/{id}/640.avif";

    private PictureCache Cache => edge.Services.GetRequiredService<PictureCache>();

    private int Fetches => edge.ServiceRequests.Count(request => request.Target == Path);

    [Fact]
    public async Task Concurrent_misses_and_all_forms_of_request_share_one_fetch()
    {
        Hold(context => CreateRendition(context, content));
        var readers = Enumerable.Range(0, 20).Select(n => edge.Client.GetByteArrayAsync($"{Path}?v={n}")).ToList();
        await arrived.Task.WaitAsync(WaitLimit);
        released.SetResult();
        Assert.All(await Task.WhenAll(readers), body => Assert.Equal(content, body));

        var head = await edge.SendRawAsync(Path, "HEAD");
        Assert.EndsWith("\r\n\r\n", head);
        Assert.Contains("Content-Length: 5000\r\n", head);
        Assert.Contains("Cache-Control: public, max-age=31536000, immutable\r\n", head);
        Assert.Contains($"Cache-Tag: media:{id},site\r\nSurrogate-Key: media:{id} site\r\n", head);
        using var part = await GetAsync(("Range", "bytes=10-19"), ("If-Range", $"\"{id}\""));
        Assert.Equal(HttpStatusCode.PartialContent, part.StatusCode);
        Assert.Equal(content[10..20], await part.Content.ReadAsByteArrayAsync());
        Assert.Equal(200, await GetStatusAsync(("Range", "bytes=10-19"), ("If-Range", "\"other\"")));
        Assert.Equal(416, await GetStatusAsync(("Range", "bytes=5000-")));
        Assert.Equal(304, await GetStatusAsync(("If-None-Match", $"\"{id}\"")));
        Assert.Equal(412, await GetStatusAsync(("If-Match", "\"other\"")));
        Assert.Equal(1, Fetches);
    }

    [Theory]
    [InlineData("GET", "")]
    [InlineData("HEAD", "")]
    [InlineData("GET", "If-None-Match: *\r\n")]
    [InlineData("GET", "X-Forwarded-Proto: https\r\nAccept-Encoding: br\r\n")]
    public async Task The_fast_path_sends_the_same_bytes(string method, string headers)
    {
        Respond(context => CreateRendition(context, content));
        await GetStatusAsync();
        using var counter = new FastPathCounter(PageMetrics.PictureCounter);
        using var connection = await RawHttpConnection.OpenAsync(edge.Port);
        var ordinary = await AskAsync();
        await TestWait.UntilAsync(async () =>
        {
            Assert.Equal(ordinary, await AskAsync());
            return counter.ResponseCount > 0;
        });

        async Task<string> AskAsync()
        {
            await connection.SendAsync($"{method} {Path} HTTP/1.1\r\nHost: example.org\r\n{headers}\r\n");
            return Regex.Replace(await connection.ReadResponseAsync(method == "GET"), "(Date|Age): [^\r]+", "$1");
        }
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 0)]
    public async Task Concurrent_pictures_arrive_whole_over_TLS(int major, int minor)
    {
        var large = RandomNumberGenerator.GetBytes(150_001);
        Respond(context => CreateRendition(context, large));
        using var own = X509CertificateLoader.LoadCertificateFromFile(edge.CertificateFile);
        var handler = new SocketsHttpHandler { UseProxy = false };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, _) => own.Equals(certificate);
        using var client = new HttpClient(handler)
        {
            DefaultRequestVersion = new Version(major, minor),
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        var url = $"https://127.0.0.1:{edge.SecurePort}{Path}";
        var bodies = await Task.WhenAll(Enumerable.Range(0, 24).Select(_ => client.GetByteArrayAsync(url)));
        Assert.All(bodies, body => Assert.True(large.AsSpan().SequenceEqual(body)));
    }

    [Fact]
    public async Task A_picture_that_is_killed_while_it_is_fetched_is_neither_served_nor_cached()
    {
        Hold(context => CreateRendition(context, content));
        var reader = GetStatusAsync();
        await arrived.Task.WaitAsync(WaitLimit);
        Respond(_ => Results.Problem(statusCode: 410));
        Cache.Evict(new PagesChanged { Tags = [PictureTag.FromId(id)], ChangedAt = default });
        released.SetResult();
        Assert.Equal((410, 410), (await reader, await GetStatusAsync()));
    }

    [Fact]
    public async Task A_picture_is_served_while_Storage_fails_until_it_is_killed_and_may_return()
    {
        Respond(context => CreateRendition(context, content));
        await GetStatusAsync();
        Respond(_ => Results.Problem(statusCode: 503));
        Cache.OnBusRestored();
        using var stale = await GetAsync();
        Assert.Equal(content, await stale.Content.ReadAsByteArrayAsync());
        Assert.Equal(TimeSpan.FromMinutes(1), stale.Headers.CacheControl!.MaxAge);

        Cache.Evict(new PagesChanged { Tags = [PictureTag.FromId(id)], ChangedAt = default });
        Assert.Equal(503, await GetStatusAsync());
        Respond(context => CreateRendition(context, content));
        Assert.Equal(200, await GetStatusAsync());
    }

    [Fact]
    public async Task A_picture_whose_right_has_ended_is_not_served_even_while_Storage_fails()
    {
        var end = DateTimeOffset.UtcNow.AddHours(1);
        Respond(context =>
        {
            context.Response.GetTypedHeaders().Expires = end;
            return CreateRendition(context, content);
        });
        Assert.Equal((200, 200, 1), (await GetStatusAsync(), await GetStatusAsync(), Fetches));

        end = DateTimeOffset.UtcNow.AddSeconds(-1);
        Cache.Evict(new PagesChanged { Tags = [PictureTag.FromId(id)], ChangedAt = default });
        await GetStatusAsync();
        Respond(_ => Results.Problem(statusCode: 503));
        Assert.Equal(503, await GetStatusAsync());
    }

    [Fact]
    public async Task A_kill_that_was_missed_without_the_broker_is_noticed()
    {
        Respond(context => CreateRendition(context, content));
        await GetStatusAsync();
        Cache.OnBusLost();
        Respond(_ => Results.Problem(statusCode: 410));
        Cache.OnBusRestored();
        Assert.Equal(410, await GetStatusAsync());
        Assert.False(Cache.TryServe(Path, out _));
    }

    [Fact]
    public async Task A_provisional_rendition_gives_way_to_the_final_one()
    {
        Respond(context => CreateRendition(context, [1], isProvisional: true));
        Assert.Equal([1], await edge.Client.GetByteArrayAsync(Path));
        Respond(context => CreateRendition(context, content));
        await TestWait.UntilAsync(async () => (await edge.Client.GetByteArrayAsync(Path)).SequenceEqual(content));
    }

    [Fact]
    public async Task Storage_limits_each_reader_by_their_own_address()
    {
        Hold(context =>
            context.Request.Headers["X-Forwarded-For"] == "203.0.113.1"
                ? Results.Problem(statusCode: 429)
                : Results.NotFound()
        );
        var limited = GetStatusAsync(("X-Forwarded-For", "203.0.113.1"));
        await arrived.Task.WaitAsync(WaitLimit);
        edge.Pictures[id] = async context =>
        {
            // Once the picture is cached, the limited reader may have it too.
            await limited;
            return context.Request.Headers["X-Forwarded-For"] == "203.0.113.2"
                ? CreateRendition(context, content)
                : Results.NotFound();
        };
        var other = Cache.GetPageAsync(Path, CancellationToken.None, IPAddress.Parse("203.0.113.2"));
        released.SetResult();
        Assert.Equal((429, 200), (await limited, (await other.WaitAsync(WaitLimit)).Page!.Status));
    }

    [Fact]
    public async Task Cached_pictures_are_not_rate_limited()
    {
        Respond(context => CreateRendition(context, content));
        for (var count = 0; count < 50; count++)
            Assert.StartsWith(
                "HTTP/1.1 200",
                await edge.SendRawAsync(Path, headers: "X-Forwarded-For: 203.0.113.3\r\n")
            );
    }

    [Fact]
    public async Task A_flood_of_pictures_stays_within_the_limit_and_evicts_no_page_or_popular_picture()
    {
        Respond(context => CreateRendition(context, content));
        await edge.Client.GetStringAsync("/beside-pictures");
        for (var count = 0; count < 3; count++)
            await GetStatusAsync();
        foreach (var length in Enumerable.Repeat(100_000, 40).Append(3_000_000))
        {
            var (other, bytes) = (Guid.NewGuid().ToString("N"), RandomNumberGenerator.GetBytes(length));
            edge.Pictures[other] = context => Task.FromResult(CreateRendition(context, bytes));
            var served = await edge.Client.GetByteArrayAsync($"/media/{other}/640.avif");
            Assert.True(bytes.AsSpan().SequenceEqual(served));
            Assert.InRange(Cache.SizeBytes, 1, 1024 * 1024);
        }
        Assert.True(Cache.TryServe(Path, out _));
        Assert.True(edge.Services.GetRequiredService<PageCache>().TryServe("/beside-pictures", out _));
    }

    private void Respond(Func<HttpContext, IResult> respond) =>
        edge.Pictures[id] = context => Task.FromResult(respond(context));

    private void Hold(Func<HttpContext, IResult> respond) =>
        edge.Pictures[id] = async context =>
        {
            arrived.TrySetResult();
            await released.Task.WaitAsync(WaitLimit);
            return respond(context);
        };

    private async Task<HttpResponseMessage> GetAsync(params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, Path);
        foreach (var (name, value) in headers)
            request.Headers.Add(name, value);
        return await edge.Client.SendAsync(request);
    }

    private async Task<int> GetStatusAsync(params (string Name, string Value)[] headers)
    {
        using var response = await GetAsync(headers);
        return (int)response.StatusCode;
    }
}
