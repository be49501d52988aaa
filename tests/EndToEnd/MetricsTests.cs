using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>The metrics that Prometheus reads from a running site. Each moves when something happens.</summary>
public abstract class MetricsTests(TestSite site, IReadOnlyDictionary<string, Uri> addresses)
{
    [Fact]
    public async Task Metrics_move_with_articles_readers_searches_and_sources()
    {
        using var openPage = await UseSiteAsync();
        string[] expected =
        [
            """broadsheet_articles{state="announced"}""",
            """broadsheet_article_delay_seconds_count{step="stored"}""",
            """broadsheet_article_delay_seconds_count{step="indexed"}""",
            """broadsheet_article_delay_seconds_count{step="visible"}""",
            """broadsheet_articles_newest_time_seconds{place="storage"}""",
            """broadsheet_articles_newest_time_seconds{place="index"}""",
            """broadsheet_articles_newest_time_seconds{place="pages"}""",
            """broadsheet_article_announcements_total{kind="published"}""",
            """broadsheet_gateway_pages_total{path="fast",cache="hit",http_response_status_code="200"}""",
            """broadsheet_gateway_pages_total{path="ordinary",http_response_status_code="404"}""",
            """broadsheet_gateway_page_duration_seconds_count{cache="hit",path="fast"}""",
            """broadsheet_gateway_page_duration_seconds_count{path="ordinary"}""",
            """broadsheet_gateway_cache_size_bytes""",
            """broadsheet_gateway_open_pages""",
            """broadsheet_rendering_duration_seconds_count{http_response_status_code="200"}""",
            """broadsheet_search_duration_seconds_count{found="some"}""",
            """broadsheet_search_duration_seconds_count{found="none"}""",
            """broadsheet_polls_total{result="changed"}""",
            """broadsheet_sources{state="ok"}""",
            """broadsheet_disk_free_bytes""",
            """broadsheet_disk_size_bytes""",
            """broadsheet_bus_connected""",
            """broadsheet_build_info""",
            """http_server_request_duration_seconds_count""",
        ];
        var absent = expected;
        try
        {
            await site.ExpectAsync("all metrics", async () =>
            {
                var samples = await ReadSamplesAsync();
                absent = [.. expected.Where(series => !samples.Any(sample => Matches(sample, series)))];
                return absent.Length == 0;
            });
        }
        catch (TimeoutException)
        {
            Assert.Empty(absent);
        }
    }

    /// <summary>
    /// A real Prometheus reads the metrics and is asked every query of the dashboards. Each must have an answer.
    /// </summary>
    [Fact]
    public async Task Every_panel_of_the_dashboards_has_data()
    {
        Assert.SkipUnless(
            PrometheusServer.IsAvailable,
            "No Prometheus tools: use tests/run on Debian, or set BROADSHEET_TEST_PROMETHEUS."
        );
        await using var prometheus = await PrometheusServer.StartAsync(addresses);
        var panels = PrometheusServer.ReadPanels();
        Assert.True(panels.Count > 30);
        var hasNewsroom = addresses.ContainsKey("newsroom") || addresses.ContainsKey("all-in-one");
        if (hasNewsroom)
            (await NewsroomClient.CreateAsync(site)).Dispose();
        IReadOnlyList<PrometheusServer.Panel> empty =
        [
            .. panels.Where(panel => hasNewsroom || !panel.Title.Contains("newsroom")),
        ];
        try
        {
            await site.ExpectAsync(
                "data in every panel",
                async () =>
                {
                    using var openPage = await UseSiteAsync();
                    var answers = await Task.WhenAll(empty.Select(panel => prometheus.HasDataAsync(panel.Query)));
                    empty = [.. empty.Where((_, index) => !answers[index])];
                    return empty.Count == 0;
                },
                TimeSpan.FromMinutes(2)
            );
        }
        catch (TimeoutException)
        {
            Assert.Empty(empty);
        }
    }

    // Does what moves the metrics. Returns an open page.
    private async Task<HttpResponseMessage> UseSiteAsync()
    {
        var section = "metrics-" + Guid.NewGuid().ToString("N")[..6];
        var id = await site.PostArticleAsync(
            new
            {
                guid = section,
                section,
                language = "en",
                headline = "Measured",
                body = "<p>Words.</p>",
            }
        );
        var path = await site.WaitForPathAsync(id);
        // The first answer fills the cache. Later ones may come from the fast path.
        for (var read = 0; read < 10; read++)
            (await site.Reader.GetAsync(path)).Dispose();
        using var missing = await site.Reader.GetAsync("/no-such-section");
        Assert.Equal(HttpStatusCode.NotFound, missing.StatusCode);
        await site.ExpectAsync("the article in search", async () =>
            (await site.SearchAsync("q=" + section))["total"]!.GetValue<int>() == 1
        );
        await site.SearchAsync("q=nobodywrotethisword");
        await using var feed = await LocalWebServer.StartAsync(context =>
        {
            context.Response.ContentType = "application/rss+xml";
            return context.Response.WriteAsync(
                "<rss version='2.0'><channel><title>Measured</title><item><title>One</title><guid>1</guid>"
                    + "<description>Words.</description></item></channel></rss>"
            );
        });
        using var source = await site.Operator.PostAsJsonAsync(
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                address = $"http://{site.TestHostName}:{feed.Port}/{section}.xml",
                name = section,
            }
        );
        var answer = await source.Content.ReadAsStringAsync();
        Assert.True(source.IsSuccessStatusCode, answer);
        var sourcePath = "/api/sources/" + JsonNode.Parse(answer)!["id"]!.GetValue<string>();
        await site.ExpectAsync("the first poll of the source", async () =>
            JsonNode.Parse(await site.Operator.GetStringAsync(sourcePath))!["lastSuccess"] is not null
        );
        using var openRequest = new HttpRequestMessage(HttpMethod.Get, "/live?topics=home");
        openRequest.Headers.Accept.ParseAdd("text/event-stream");
        return await site.Reader.SendAsync(openRequest, HttpCompletionOption.ResponseHeadersRead);
    }

    [Fact]
    public async Task Metrics_are_not_public()
    {
        using var answer = await site.Reader.GetAsync("/metrics");
        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
    }

    // Lines like name{label="value",other="value"} 12.5
    private async Task<List<(string Series, double Value)>> ReadSamplesAsync()
    {
        using var client = new HttpClient();
        var texts = await Task.WhenAll(
            addresses.Values.Select(address => client.GetStringAsync(new Uri(address, "/metrics")))
        );
        return
        [
            .. texts
                .SelectMany(text => text.Split('\n'))
                .Where(line => line.Length > 0 && line[0] != '#')
                .Select(line =>
                {
                    var end = line.LastIndexOf('}') + 1;
                    var value = line.IndexOf(' ', end);
                    return (
                        line[..value],
                        double.Parse(line[(value + 1)..].Split(' ')[0], CultureInfo.InvariantCulture)
                    );
                }),
        ];
    }

    private static bool Matches((string Series, double Value) sample, string series)
    {
        var parts = series.TrimEnd('}').Split('{');
        return sample.Value > 0
            && sample.Series.Split('{')[0] == parts[0]
            && (
                parts.Length == 1
                || parts[1].Split(',').All(label => sample.Series.Contains(label, StringComparison.Ordinal))
            );
    }
}
