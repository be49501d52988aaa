using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Sources.Admin;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>Polling a feed of the AP Media API.</summary>
public sealed class ApSourceTests : IAsyncLifetime
{
    private const string Key = "the-secret-key";
    private const string Feed = "/media/v/content/feed";

    private readonly AgencyFixture agency = new();
    private readonly List<JsonObject> items = [];
    private readonly Dictionary<string, Func<IResult>> texts = [];
    private IResult? nextPageFailure;
    private string? nextPageOrigin;

    private IEnumerable<string> Downloads =>
        agency
            .Requests.Select(request => request.Url)
            .Where(url => url.Contains("/download/", StringComparison.Ordinal));

    public async ValueTask InitializeAsync() =>
        await agency.StartAsync(context => Respond(context.Request).ExecuteAsync(context));

    public ValueTask DisposeAsync() => agency.DisposeAsync();

    [Theory]
    [InlineData(Feed, Key)]
    [InlineData(Feed + "?apikey=" + Key + "&q=type:text", null)]
    [InlineData("/behind-a-proxy", Key)]
    public async Task A_URL_and_a_key_bring_stories_with_their_texts(string path, string? token)
    {
        Publish("ferry");
        await agency.AddAsync(path, token);
        Assert.Equal(1, (await agency.PollAsync()).Accepted);
        Assert.Contains("The text of ferry", Assert.Single(await agency.ListAcceptedAsync()).Body);
        Assert.Null((await agency.PollAsync()).Error);
        var report = await agency.ReportAsync();
        Assert.Equal(("AP", "AP Media API"), (report.Name, report.Format));
        Assert.DoesNotContain(Key, JsonSerializer.Serialize(report));
    }

    [Fact]
    public async Task An_empty_page_is_no_failure_and_all_fields_are_requested()
    {
        await agency.AddAsync(Feed, Key);
        Assert.Null((await agency.PollAsync()).Error);
        Assert.Equal(TimeSpan.FromMinutes(1), await agency.GetWaitAsync());
        Assert.Equal(("GET", agency.Origin + Feed + "?include=*", Key), Assert.Single(agency.Requests));
    }

    [Fact]
    public async Task A_wrong_key_is_named_as_the_cause()
    {
        await agency.AddAsync(Feed, "another");
        Assert.Contains("AP API key", (await agency.PollAsync()).Error);
    }

    [Fact]
    public async Task The_next_page_is_due_at_once_and_survives_a_restart()
    {
        await StartAsync();
        Publish("ferry");
        await agency.PollAsync();
        Assert.Equal(TimeSpan.Zero, await agency.GetWaitAsync());
        agency.Restart();
        Publish("bridge");
        var poll = await agency.PollAsync();
        Assert.Equal((1, 1), (poll.Items, poll.Accepted));
    }

    [Fact]
    public async Task A_poll_that_breaks_off_repeats_its_page()
    {
        await StartAsync();
        Publish("ferry");
        Publish("bridge");
        using var crash = new CancellationTokenSource();
        texts["bridge"] = () =>
        {
            crash.Cancel();
            return Results.StatusCode(500);
        };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => agency.PollAsync(crash.Token));
        agency.Restart();
        texts.Clear();
        await agency.PollAsync();
        Assert.Equal(["News of bridge", "News of ferry"], await ListHeadlinesAsync());
    }

    [Fact]
    public async Task A_kill_needs_no_text_and_withdraws_its_story()
    {
        await StartAsync();
        Publish("ferry");
        await agency.PollAsync();
        Publish("ferry")["pubstatus"] = "canceled";
        await agency.PollAsync();
        var versions = await agency.ListAcceptedAsync();
        Assert.Single(versions, version => version.Status == ArticleStatus.Withdrawn);
        Assert.Single(versions.DistinctBy(version => version.Id));
        Assert.Single(Downloads);
    }

    [Theory]
    [InlineData(503)]
    [InlineData(404)]
    [InlineData(200)]
    public async Task A_text_that_fails_is_retried_and_delays_no_other(int status)
    {
        await StartAsync();
        Publish("ferry");
        Publish("bridge");
        texts["ferry"] = () => Results.Text("<nitf><body><body.content><p>Half", statusCode: status);
        Assert.Contains("tried again", Assert.Single((await agency.PollAsync()).Dropped));
        Assert.Equal(["News of bridge"], await ListHeadlinesAsync());
        agency.Restart();
        texts.Clear();
        await agency.PollAsync();
        Assert.Equal(["News of bridge", "News of ferry"], await ListHeadlinesAsync());
    }

    [Fact]
    public async Task A_story_that_is_killed_while_its_text_fails_is_never_published()
    {
        await StartAsync();
        Publish("ferry");
        texts["ferry"] = () => Results.StatusCode(503);
        await agency.PollAsync();
        texts.Clear();
        Publish("ferry")["pubstatus"] = "canceled";
        await agency.PollAsync();
        await agency.PollAsync();
        Assert.Equal(ArticleStatus.Withdrawn, Assert.Single(await agency.ListAcceptedAsync()).Status);
    }

    [Fact]
    public async Task A_kill_acts_although_a_version_follows_whose_text_fails()
    {
        await StartAsync();
        Publish("ferry")["pubstatus"] = "canceled";
        Publish("ferry");
        texts["ferry"] = () => Results.StatusCode(503);
        await agency.PollAsync();
        Assert.Equal(ArticleStatus.Withdrawn, Assert.Single(await agency.ListAcceptedAsync()).Status);
    }

    [Fact]
    public async Task Texts_that_always_fail_let_the_others_pass_and_are_reported_in_the_end()
    {
        await StartAsync();
        foreach (var name in new[] { "a", "b", "c" })
        {
            Publish(name);
            texts[name] = () => Results.StatusCode(403);
        }
        Publish("ferry");
        await agency.PollAsync();
        await agency.PollAsync();
        Assert.Equal(["News of ferry"], await ListHeadlinesAsync());
        Assert.Empty((await agency.ReportAsync()).Rejected);
        agency.Time.Advance(TimeSpan.FromHours(1));
        await agency.PollAsync();
        Assert.Equal(3, (await agency.ReportAsync()).Rejected.Count);
        Assert.Empty((await agency.PollAsync()).Dropped);
    }

    [Fact]
    public async Task More_failed_texts_than_are_stored_hold_the_position_and_none_is_lost()
    {
        await StartAsync();
        for (var number = 0; number < 210; number++)
        {
            Publish($"story{number}");
            texts[$"story{number}"] = () => Results.StatusCode(503);
        }
        for (var poll = 0; poll < 4; poll++)
            await agency.PollAsync();
        Assert.StartsWith("Too many texts", (await agency.ReportAsync()).Dropped[0]);
        texts.Clear();
        await agency.PollAsync();
        Assert.Equal(210, (await agency.ListAcceptedAsync()).Count);
    }

    [Fact]
    public async Task An_exceeded_quota_ends_the_downloads_for_a_minute()
    {
        await StartAsync();
        Publish("ferry");
        Publish("bridge");
        texts["ferry"] = () => Results.StatusCode(429);
        await agency.PollAsync();
        Assert.Single(Downloads);
        Assert.Equal(TimeSpan.FromMinutes(1), await agency.GetWaitAsync());
    }

    [Theory]
    [InlineData(true, "USD:35.00", 0)]
    [InlineData(null, "USD:35.00", 0)]
    [InlineData(null, "Unlimited", 1)]
    [InlineData(false, "USD:0.00", 1)]
    public async Task A_priced_text_is_reported_and_not_downloaded(bool? priced, string tag, int downloads)
    {
        await StartAsync();
        var rendition = Publish("ferry")["renditions"]!["nitf"]!;
        (rendition["priced"], rendition["pricetag"]) = (priced, tag);
        await agency.PollAsync();
        Assert.Equal(downloads, Downloads.Count());
        Assert.Equal(1 - downloads, (await agency.ReportAsync()).Rejected.Count);
    }

    [Fact]
    public async Task A_picture_of_the_feed_is_left_out()
    {
        await StartAsync();
        var picture = Publish("harbour");
        picture["type"] = "picture";
        picture["renditions"] = new JsonObject
        {
            ["main"] = new JsonObject { ["href"] = agency.Origin + "/download/h" },
        };
        Assert.Contains("not text", Assert.Single((await agency.PollAsync()).Dropped));
        Assert.Empty(await agency.ListAcceptedAsync());
    }

    [Fact]
    public async Task The_key_goes_to_no_other_origin()
    {
        await StartAsync();
        Publish("ferry")["renditions"]!["nitf"]!["href"] = agency.OtherOrigin + "/cdn/ferry";
        Publish("bridge");
        texts["bridge"] = () => Results.Redirect(agency.OtherOrigin + "/cdn/bridge");
        nextPageOrigin = agency.OtherOrigin;
        Assert.Equal(2, (await agency.PollAsync()).Accepted);
        Assert.Contains("another server", Assert.Single((await agency.PollAsync()).Dropped));
        Assert.Equal(
            [("GET", agency.OtherOrigin + "/cdn/ferry", ""), ("GET", agency.OtherOrigin + "/cdn/bridge", "")],
            agency.Requests.Where(request => request.Url.StartsWith(agency.OtherOrigin + "/", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData(400, true)]
    [InlineData(503, false)]
    public async Task Only_a_next_page_that_is_rejected_three_times_restarts_the_feed(int status, bool restarts)
    {
        await StartAsync();
        nextPageFailure = Results.StatusCode(status);
        Assert.NotNull((await agency.PollAsync()).Error);
        Assert.Equal(TimeSpan.FromMinutes(1), await agency.GetWaitAsync());
        Assert.NotNull((await agency.PollAsync()).Error);
        Assert.Equal(restarts, (await agency.PollAsync()).Error is null);
        Assert.Equal(restarts ? 1 : 0, (await agency.ReportAsync()).Rejected.Count);
    }

    [Theory]
    [InlineData("", "?seq=0")]
    [InlineData("?q=sport", "?q=sport&include=*")]
    public async Task Only_a_new_URL_drops_the_position(string query, string requested)
    {
        await StartAsync();
        var settings = new SourceSettings { Name = "Wire", Address = agency.Origin + Feed + query };
        await agency.Services.Admin.ChangeAsync((await agency.ReportAsync()).Id, settings, CancellationToken.None);
        await agency.PollAsync();
        Assert.Equal(agency.Origin + Feed + requested, agency.Requests.Last().Url);
    }

    private async Task StartAsync()
    {
        await agency.AddAsync(Feed, Key);
        await agency.PollAsync();
    }

    private async Task<IEnumerable<string>> ListHeadlinesAsync() =>
        (await agency.ListAcceptedAsync()).Select(article => article.Headline).Order(StringComparer.Ordinal);

    private JsonObject Publish(string name)
    {
        var item = JsonSerializer.SerializeToNode(
            new
            {
                altids = new { itemid = name, etag = $"{name}{items.Count}" },
                version = items.Count,
                type = "text",
                pubstatus = "usable",
                language = "en",
                versioncreated = agency.Time.GetUtcNow().AddHours(-1).AddSeconds(items.Count),
                headline = $"News of {name}",
                renditions = new { nitf = new { href = $"{agency.Origin}/download/{name}" } },
            }
        )!;
        items.Add(item.AsObject());
        return items[^1];
    }

    private IResult Respond(HttpRequest request)
    {
        var name = request.Path.Value!.Split('/')[^1];
        var text = Results.Text(
            $"<nitf><body><body.content><block><p>The text of {name}.</p></block></body.content></body></nitf>",
            "text/xml"
        );
        if (request.Path.StartsWithSegments("/cdn"))
            return text;
        if (request.Headers["x-api-key"] != Key)
            return Results.StatusCode(401);
        if (request.Path.StartsWithSegments("/download"))
            return texts.GetValueOrDefault(name)?.Invoke() ?? text;
        if (nextPageFailure is not null && request.Query.ContainsKey("seq"))
            return nextPageFailure;
        var start = int.Parse(request.Query["seq"].FirstOrDefault() ?? "0", CultureInfo.InvariantCulture);
        var page = items.Skip(start).Take(100).Select(item => new { item }).ToList();
        var next = $"{nextPageOrigin ?? agency.Origin}{request.Path}?seq={start + page.Count}";
        return Results.Json(new { data = new { next_page = next, items = page } });
    }
}
