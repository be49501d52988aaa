using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;
using OpenTelemetry;
using OpenTelemetry.Trace;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>Polling dpa-digitalwires: a wireQ queue, and the plain JSON feed.</summary>
public sealed class DpaSourceTests : IAsyncLifetime
{
    private const string Secret = "s3cr3t";
    private const string Queue = $"/{Secret}/aufschaltung/au-1/wireq/f-1";

    private readonly AgencyFixture agency = new();
    private readonly List<JsonObject> entries = [];
    private readonly List<int> acceptedAtDelete = [];
    private int published;
    private int deleteStatus = 204;
    private string? retryAfter;

    public async ValueTask InitializeAsync() =>
        await agency.StartAsync(async context => await (await RespondAsync(context)).ExecuteAsync(context));

    public ValueTask DisposeAsync() => agency.DisposeAsync();

    [Theory]
    [InlineData("")]
    [InlineData("/")]
    [InlineData("/entries.json")]
    [InlineData("/dequeue-entries.json")]
    public async Task Each_entry_is_deleted_only_after_it_is_accepted(string end)
    {
        Publish("ferry");
        Publish("bridge");
        Assert.Equal("dpa", (await agency.AddAsync(Queue + end)).Name);
        // A request would hide the entries from the first poll.
        Assert.Empty(agency.Requests);
        Assert.Equal(2, (await agency.PollAsync()).Accepted);
        Assert.Equal([1, 2], acceptedAtDelete);
        Assert.Empty(entries);
    }

    [Theory]
    [InlineData(null, 60)]
    [InlineData("50", 50)]
    [InlineData("3600", 3600)]
    public async Task An_empty_queue_is_no_failure_and_is_polled_when_dpa_asks(string? header, int seconds)
    {
        retryAfter = header;
        await agency.AddAsync(Queue);
        Assert.Null((await agency.PollAsync()).Error);
        Assert.Equal(TimeSpan.FromSeconds(seconds), await agency.GetWaitAsync());
    }

    [Fact]
    public async Task An_entry_that_could_not_be_deleted_is_accepted_once()
    {
        Publish("ferry");
        Publish("bridge");
        await agency.AddAsync(Queue);
        deleteStatus = 429;
        await agency.PollAsync();
        Assert.Single(acceptedAtDelete);
        Assert.Equal(TimeSpan.FromMinutes(1), await agency.GetWaitAsync());
        agency.Restart();
        deleteStatus = 204;
        Assert.Equal(0, (await agency.PollAsync()).Accepted);
        Assert.Equal((0, 2), (entries.Count, (await agency.ListAcceptedAsync()).Count));
    }

    [Fact]
    public async Task Unreadable_entries_are_reported_and_leave_the_queue()
    {
        Publish("empty").Remove("article_html");
        Publish("nameless").Remove("urn");
        var bare = Publish("bare");
        bare.Remove("article_html");
        bare.Remove("version_created");
        await agency.AddAsync(Queue);
        Assert.Null((await agency.PollAsync()).Error);
        Assert.Empty(entries);
        await agency.PollAsync();
        var reported = (await agency.ReportAsync()).Rejected.Select(note => note.Text).ToList();
        Assert.Single(reported, text => text.Contains("urn:example:empty", StringComparison.Ordinal));
        Assert.Single(reported, text => text.Contains("nor version_created", StringComparison.Ordinal));
        Assert.Single(reported, text => text.Contains("News of nameless", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Versions_with_different_headlines_are_one_article_that_a_kill_withdraws()
    {
        Publish("ferry");
        Publish("ferry")["headline"] = "The ferry runs again";
        entries.Reverse();
        await agency.AddAsync(Queue);
        await agency.PollAsync();
        var story = Assert.Single(await agency.ListAcceptedAsync());
        Assert.Equal("The ferry runs again", story.Headline);
        Publish("ferry")["pubstatus"] = "canceled";
        await agency.PollAsync();
        var kill = Assert.Single(await agency.ListAcceptedAsync(), article =>
            article.Status == ArticleStatus.Withdrawn
        );
        Assert.Equal(story.Id, kill.Id);
        Assert.Empty(entries);
    }

    [Fact]
    public async Task No_entry_of_a_very_long_response_is_deleted_unread()
    {
        for (var number = 0; number < 25; number++)
            Publish($"story{number}")["article_html"] = string.Concat(
                Enumerable.Repeat($"<p>{new string('a', 900)}</p>", 100)
            );
        await agency.AddAsync(Queue);
        await agency.PollAsync();
        Assert.Equal(Enumerable.Range(1, 25), acceptedAtDelete);
    }

    [Fact]
    public async Task The_secret_in_the_URL_reaches_no_article_and_no_trace()
    {
        var spans = new SpanRecorder();
        using var tracing = Sdk.CreateTracerProviderBuilder()
            .AddHttpClientInstrumentation()
            .AddProcessor(spans)
            .Build();
        Publish("ferry")["article_html"] =
            """<p>See <a href="timetable">the timetable</a> or <a href="?p=2">more</a>.</p>""";
        await agency.AddAsync(Queue);
        await agency.PollAsync();
        Assert.DoesNotContain(Secret, JsonSerializer.Serialize(Assert.Single(await agency.ListAcceptedAsync())));
        using var client = agency.CreateClient("storage");
        using var traced = await client.GetAsync("/control");
        var own = spans.Urls.Where(url => url.StartsWith(agency.Origin + "/", StringComparison.Ordinal)).ToList();
        Assert.Contains(agency.Origin + "/control", own);
        Assert.DoesNotContain(own, url => url.Contains(Secret, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_receipt_cannot_send_the_delete_elsewhere()
    {
        Publish("ferry")["_wireq_receipt"] = "../../../other";
        await agency.AddAsync(Queue);
        Assert.Contains("receipt is not valid", Assert.Single((await agency.PollAsync()).Dropped));
        Assert.Single(agency.Requests);
    }

    [Fact]
    public async Task The_plain_feed_is_read_without_deleting_and_may_be_empty()
    {
        await agency.AddAsync($"/{Secret}/feed.json");
        Assert.Null((await agency.PollAsync()).Error);
        Publish("ferry").Remove("_wireq_receipt");
        Assert.Equal(1, (await agency.PollAsync()).Accepted);
        Assert.Equal(0, (await agency.PollAsync()).Accepted);
        Assert.All(agency.Requests, request => Assert.Equal("GET", request.Method));
    }

    [Theory]
    [InlineData("/tag/wireq/rss")]
    [InlineData("/media/video/content/feed")]
    public async Task An_ordinary_feed_with_a_URL_like_an_agencys_is_read_as_a_feed(string path)
    {
        await agency.AddAsync(path);
        Assert.Equal(1, (await agency.PollAsync()).Accepted);
        Assert.Equal("RSS 2.0", (await agency.ReportAsync()).Format);
    }

    private JsonObject Publish(string name)
    {
        var entry = JsonSerializer.SerializeToNode(
            new
            {
                urn = $"urn:example:{name}",
                version = ++published,
                version_created = agency.Time.GetUtcNow().AddHours(-1).AddSeconds(published),
                pubstatus = "usable",
                language = "en",
                headline = $"News of {name}",
                article_html = $"<p>The text of {name}.</p>",
                _wireq_receipt = $"AQ/b+{published}==",
            }
        )!;
        entries.Add(entry.AsObject());
        return entries[^1];
    }

    private async Task<IResult> RespondAsync(HttpContext context)
    {
        var path = context.Request.Path.Value!;
        if (context.Request.Method == "DELETE")
        {
            acceptedAtDelete.Add((await agency.ListAcceptedAsync()).Count);
            if (deleteStatus == 204)
                entries.RemoveAll(entry => path == $"{Queue}/entry/{entry["_wireq_receipt"]}");
            return Results.StatusCode(deleteStatus);
        }
        context.Response.Headers.RetryAfter = retryAfter;
        return path switch
        {
            $"{Queue}/entries.json" or $"/{Secret}/feed.json" => Results.Json(new { entries }),
            "/tag/wireq/rss" or "/media/video/content/feed" => Results.Text(
                """<rss version="2.0"><channel><item><guid>1</guid><title>A ferry</title></item></channel></rss>"""
            ),
            _ => Results.StatusCode(403),
        };
    }

    private sealed class SpanRecorder : BaseProcessor<Activity>
    {
        public ConcurrentQueue<string> Urls { get; } = [];

        public override void OnEnd(Activity data) => Urls.Enqueue($"{data.GetTagItem("url.full")}");
    }
}
