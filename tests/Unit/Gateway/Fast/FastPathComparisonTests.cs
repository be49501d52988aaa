using System.Globalization;
using System.Net.Http.Headers;
using System.Text.RegularExpressions;
using Broadsheet.Gateway.Cache;
using Broadsheet.Gateway.Routing;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Fast;

/// <summary>
/// Sends random requests over both paths of one gateway. The responses must be equal byte for byte, except date and
/// age.
/// </summary>
/// <remarks>
/// <c>BROADSHEET_TEST_EDGE_REQUESTS</c> (20000) sets their number, <c>BROADSHEET_TEST_EDGE_SEED</c> (1) the random
/// seed. A request takes the ordinary path if the one before it had a body, and is offered to the fast path otherwise.
/// </remarks>
public sealed partial class FastPathComparisonTests(MirroredGatewayFixture edge) : IClassFixture<MirroredGatewayFixture>
{
    // A request with a body: the fast path ignores it and the request after it.
    private const string RequestWithBody =
        "POST /health/live HTTP/1.1\r\nHost: plain.example\r\nContent-Length: 1\r\n\r\nx";
    private const string OrdinaryRequest = "GET /health/live HTTP/1.1\r\nHost: plain.example\r\n\r\n";
    private const int Workers = 4;

    // A page may be rendered again between the two requests, so only a repeated difference counts.
    private const int MaxAttempts = 3;

    private static readonly int RequestCount = ReadSetting("BROADSHEET_TEST_EDGE_REQUESTS", 20_000);
    private static readonly int Seed = ReadSetting("BROADSHEET_TEST_EDGE_SEED", 1);

    [Fact(Timeout = 3_600_000), Trait("duration", "slow")]
    public async Task Fast_and_ordinary_paths_answer_random_requests_with_the_same_bytes()
    {
        edge.EnableMirrors();
        var tags = await CachePagesAsync();
        using var counter = new FastPathCounter();
        var results = await Task.WhenAll(
            Enumerable.Range(0, Workers).Select(worker => Task.Run(() => CompareResponsesAsync(worker, tags)))
        );
        var differences = results.SelectMany(result => result.Differences).ToList();
        Assert.True(
            differences.Count == 0,
            $"{differences.Count} of {RequestCount} differ (seed {Seed}):\n"
                + $"{string.Join("\n=====\n", differences.Take(5))}"
        );
        // More than a third of the random requests fit the fast path. The counter includes a few hundred requests of
        // tests that run at the same time.
        Assert.InRange(counter.ResponseCount, RequestCount / 4, long.MaxValue);
        Assert.InRange(results.Sum(result => result.Repeated), 0, RequestCount / 200);
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{RequestCount} requests, {counter.ResponseCount} answered by the fast path, "
                + $"{results.Sum(result => result.Repeated)} repeated"
        );
    }

    private async Task<(List<string> Differences, int Repeated)> CompareResponsesAsync(
        int worker,
        IReadOnlyList<string> tags
    )
    {
        var (generator, differences, repeated) = (
            new RequestGenerator(Seed * 1_000 + worker, tags),
            new List<string>(),
            0
        );
        using var trusted = new ConnectionPair(edge.Port, "127.0.0.1");
        using var others = new ConnectionPair(edge.Port, "127.0.0.9");
        for (var number = worker; number < RequestCount; number += Workers)
        {
            var request = generator.CreateRequest();
            var pair = request.IsTrusted ? trusted : others;
            for (var attempt = 1; ; attempt++)
            {
                var ordinary = await pair.SendOrdinaryAsync(request);
                // The first response for a page is a cache miss, and its header says so.
                if (ordinary.Contains("X-Cache: miss", StringComparison.Ordinal))
                    ordinary = await pair.SendOrdinaryAsync(request);
                var fast = await pair.SendFastAsync(request);
                if (MaskVariableParts(ordinary) == MaskVariableParts(fast))
                    break;
                if (attempt < MaxAttempts)
                {
                    repeated++;
                    continue;
                }
                differences.Add(
                    $"Number {number}, {(request.IsTrusted ? "trusted" : "not trusted")}:\n{request.Text}\n"
                        + $"--- ordinary\n{DescribeResponse(ordinary)}\n--- fast\n{DescribeResponse(fast)}"
                );
                break;
            }
        }
        return (differences, repeated);
    }

    // Requests the pages in each coding, and creates their maximum compression. Returns their entity tags.
    private async Task<IReadOnlyList<string>> CachePagesAsync()
    {
        var tags = new List<string>();
        foreach (var (path, _, _) in MirroredGatewayFixture.CacheablePages)
        foreach (var host in (string[])["plain.example", "secure.example", "news.example"])
        {
            foreach (var coding in new[] { "gzip", "br", "identity" })
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { Host = host } };
                request.Headers.Add("X-Forwarded-Proto", "https");
                request.Headers.AcceptEncoding.Add(new StringWithQualityHeaderValue(coding));
                using var answer = await edge.Client.SendAsync(request);
                Assert.True(answer.IsSuccessStatusCode, path);
                tags.Add(answer.Headers.ETag!.ToString());
            }
            var differs = BroadcastPaths.Matches(path) || RequestRoute.IsArticle(path);
            var target = differs && host != "news.example" ? $"{path}?mirror={host}" : path;
            Assert.True(edge.Services.GetRequiredService<PageCache>().TryServe(target, out var served), path);
            served.Page!.CompressFully();
        }
        return tags;
    }

    private static string MaskVariableParts(string answer) => VariableParts().Replace(answer, "$1: x");

    private static string DescribeResponse(string answer) =>
        answer.IndexOf("\r\n\r\n", StringComparison.Ordinal) is >= 0 and var end
            ? $"{answer[..end]}\n({answer.Length - end - 4} bytes of body)"
            : answer;

    private static int ReadSetting(string name, int otherwise) =>
        int.TryParse(
            Environment.GetEnvironmentVariable(name),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var set
        )
            ? set
            : otherwise;

    // Problem documents contain the trace id.
    [GeneratedRegex("(Date|Age): [^\r]+|(?<=traceId\":\")[^\"]+")]
    private static partial Regex VariableParts();

    /// <summary>
    /// Two connections from one address, one for each path. Closed connections are opened again.
    /// </summary>
    private sealed class ConnectionPair(int port, string from) : IDisposable
    {
        private RawHttpConnection? ordinary;
        private RawHttpConnection? fast;
        private bool isFastPathReady;

        public async Task<string> SendOrdinaryAsync(GeneratedRequest request)
        {
            ordinary = await EnsureOpenAsync(ordinary);
            await ordinary.SendAsync(RequestWithBody + request.Text);
            var before = await ordinary.ReadResponseAsync();
            Assert.StartsWith("HTTP/1.1 200", before, StringComparison.Ordinal);
            return await ordinary.ReadResponseAsync(!request.IsHead);
        }

        public async Task<string> SendFastAsync(GeneratedRequest request)
        {
            var before = fast;
            fast = await EnsureOpenAsync(fast);
            if (fast != before || !isFastPathReady)
            {
                await fast.SendAsync(OrdinaryRequest);
                Assert.StartsWith("HTTP/1.1 200", await fast.ReadResponseAsync(), StringComparison.Ordinal);
            }
            await fast.SendAsync(request.Text);
            isFastPathReady = !request.HasBody;
            return await fast.ReadResponseAsync(!request.IsHead);
        }

        public void Dispose()
        {
            ordinary?.Dispose();
            fast?.Dispose();
        }

        private async Task<RawHttpConnection> EnsureOpenAsync(RawHttpConnection? connection)
        {
            if (connection is { IsEnded: false })
                return connection;
            connection?.Dispose();
            return await RawHttpConnection.OpenAsync(port, from);
        }
    }
}
