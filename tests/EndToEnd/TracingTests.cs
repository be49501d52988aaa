using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Http.Json;
using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>One trace runs from the POST to the gateway's eviction.</summary>
public abstract class TracingTests(TestSite site, TraceCollector collector, params string[] processes)
{
    [Fact]
    public async Task One_trace_covers_an_article_from_POST_to_cache_eviction()
    {
        var trace = ActivityTraceId.CreateRandom().ToHexString();
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/articles")
        {
            Content = JsonContent.Create(
                new
                {
                    guid = trace,
                    headline = "Traced",
                    section = "News",
                    language = "en",
                    body = "<p>x</p>",
                }
            ),
        };
        request.Headers.Add("traceparent", $"00-{trace}-00f067aa0ba902b7-01");
        using var answer = await site.Operator.SendAsync(request);
        await site.WaitForPathAsync(await TestSite.ReadAcceptedIdAsync(answer));

        string[] steps =
        [
            "POST",
            "ArticleReceived",
            "StoreArticle",
            "ArticlePublished",
            "IndexArticle",
            "ShowArticle",
            "PagesChanged",
            "EvictPages",
            "RecordReceipts",
        ];
        var seen = collector.GetSpans(trace);
        await Poll.UntilAsync("all steps of the trace", () =>
            {
                seen = collector.GetSpans(trace);
                return Task.FromResult(
                    steps.All(step => seen.Any(span => Matches(span.Name, step)))
                        && processes.All(process => seen.Any(span => span.Service == process))
                );
            })
            .ContinueWith(result =>
                Assert.True(
                    result.IsCompletedSuccessfully,
                    "Spans: " + string.Join("\n", seen.Select(span => $"{span.Service}: {span.Name}"))
                )
            );

        // MassTransit names spans after queues: store-article receive, store-article process.
        static bool Matches(string name, string step) =>
            name.Replace("-", "", StringComparison.Ordinal).Contains(step, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Traces_have_neither_query_values_nor_the_address_and_browser_of_a_reader()
    {
        var exported = new ConcurrentQueue<string>();
        collector.Received += message => exported.Enqueue(Encoding.Latin1.GetString(message));
        var secret = Guid.NewGuid().ToString("N");
        using var request = new HttpRequestMessage(HttpMethod.Get, $"/search?q={secret}&traced=a={secret}");
        request.Headers.Add("User-Agent", secret);

        (await site.Reader.SendAsync(request)).Dispose();
        await Poll.UntilAsync("the span of the search", () =>
            Task.FromResult(exported.Any(spans => spans.Contains("&traced=")))
        );

        Assert.DoesNotContain(exported, spans => spans.Contains(secret));
        Assert.DoesNotContain(exported, spans => spans.Contains("client.address"));
    }

    [Fact]
    public async Task Traces_have_neither_the_secrets_of_paths_nor_routine_reports()
    {
        var exported = new ConcurrentQueue<string>();
        collector.Received += message => exported.Enqueue(Encoding.Latin1.GetString(message));
        var secret = Guid.NewGuid().ToString("N");

        foreach (var prefix in new[] { "/websub/", "/Newsroom/Preview/" })
        {
            (await site.Reader.GetAsync(prefix + secret)).Dispose();
            await Poll.UntilAsync($"a span of {prefix}", () =>
                Task.FromResult(exported.Any(spans => spans.Contains(prefix)))
            );
        }

        Assert.DoesNotContain(exported, spans => spans.Contains(secret));
        Assert.DoesNotContain(collector.ListNames(), name =>
            name.Contains("Reported") || name.Contains("process-state")
        );
    }
}
