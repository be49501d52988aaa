using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Search.Engines;
using Broadsheet.Search.Indexing;
using MassTransit;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Search when OpenSearch fails or rejects it.</summary>
[Trait("level", "all")]
public sealed class OpenSearchOutageTests : OpenSearchServiceTestBase
{
    [Fact(Timeout = 180_000)]
    public async Task An_outage_fails_no_event_and_no_killed_article_is_found_after_it()
    {
        var search = await StartReadyAsync();
        Proxy.IsDown = true;
        Storage.Articles = [Article("a"), Killed("b"), Article("c")];
        await search.PublishAsync(Killed("b"));
        await search.PublishAsync(Article("c"));
        await search.Log.WaitForConsumedAsync<ArticlePublished>();
        await search.Log.WaitForConsumedAsync<ArticleWithdrawn>(2);
        Assert.Equal("503", await search.ListAsync());
        Assert.Empty(search.Log.GetPublished<ArticleRemoved>());
        using var health = await search.Client.GetAsync("/health/ready");
        Assert.Equal(HttpStatusCode.OK, health.StatusCode);
        Assert.Contains("OpenSearch does not answer.", await health.Content.ReadAsStringAsync());

        // The index still has the killed article, and cannot learn of the kill yet.
        (Storage.IsDown, Proxy.IsDown) = (true, false);
        await TestWait.UntilAsync(() => search.Get<IndexExportSync>().Problem?.Contains("missed") == true);
        Assert.Equal("503", await search.ListAsync());
        Storage.IsDown = false;
        await search.WaitUntilReadyAsync();
        Assert.Equal("a c", await search.ListAsync());
        Assert.Contains(search.Log.GetPublished<ArticleRemoved>(), receipt => receipt.ArticleId == "b");
        Assert.Contains(
            search.Log.GetPublished<EventBatch<ArticleIndexed>>().SelectMany(batch => batch.Events),
            receipt => receipt.ArticleId == "c"
        );
        Assert.Empty(search.Log.GetPublished<Fault>());
    }

    [Fact(Timeout = 180_000)]
    public async Task A_response_that_lacks_shards_or_ran_out_of_time_is_no_result()
    {
        var search = await StartReadyAsync();
        foreach (var (isLate, failed, expected) in new[] { ("false", 0, ""), ("true", 0, "503"), ("false", 1, "503") })
        {
            var response = $$$"""{"timed_out":{{{isLate}}},"_shards":{"failed":{{{failed}}}},"hits":{"hits":[]}}""";
            Proxy.Intercept = (_, body) => body.Contains("\"sort\"") ? (200, response) : null;
            Assert.Equal(expected, await search.ListAsync());
        }
    }

    [Fact(Timeout = 180_000)]
    public async Task Only_the_writes_that_OpenSearch_had_no_room_for_are_repeated()
    {
        var search = await StartReadyAsync();
        var requests = new List<string>();
        Proxy.Intercept = (path, body) =>
        {
            if (!path.Contains("_bulk") || !body.Contains("\"_id\":\"late\""))
                return null;
            requests.Add(body);
            return requests.Count switch
            {
                1 => (429, """{"error":{"type":"circuit_breaking_exception"}}"""),
                2 => (200, """{"items":[{"index":{"status":201}},{"index":{"status":429,"error":{"type":"full"}}}]}"""),
                _ => null,
            };
        };
        var results = await search
            .Get<ISearchEngine>()
            .WriteAsync([Article("taken"), Article("late")], rewrite: false, default);
        Assert.All(results, result => Assert.True(result.IsNew));
        Assert.Equal([true, true, false], requests.Select(body => body.Contains("\"_id\":\"taken\"")));
        Assert.True((bool)(await Index.SendAsync(HttpMethod.Get, "/_doc/late"))["found"]!);
    }

    [Fact(Timeout = 180_000)]
    public async Task The_next_host_answers_for_one_that_is_down()
    {
        await using var other = await OpenSearchProxy.StartAsync(Index.Server);
        await File.WriteAllLinesAsync(CaFile, [Proxy.Authority, other.Authority]);
        await using var search = await StartReadyAsync(Connect(hostsBefore: other.Host + ","));
        foreach (var isFirstDown in new[] { true, false })
        {
            (other.IsDown, Proxy.IsDown) = (false, false);
            (isFirstDown ? other : Proxy).IsDown = true;
            await search.WaitUntilReadyAsync();
            Assert.Equal("a b", await search.ListAsync());
        }
    }

    [Theory(Timeout = 180_000)]
    [InlineData(false, "rejects the user and password")]
    [InlineData(true, "Search__OpenSearchCaFile")]
    public async Task A_wrong_password_or_an_unknown_authority_is_named_without_the_password(bool isTls, string reason)
    {
        var search = await StartAsync(isTls ? "--Search:OpenSearchCaFile=" : Connect("wrong-hunter2"));
        await TestWait.UntilAsync(() => search.Get<IndexExportSync>().Problem!.Contains(reason));
        Assert.Equal("503", await search.ListAsync());
        using var response = await search.Client.GetAsync("/health/ready");
        foreach (var text in new[] { await response.Content.ReadAsStringAsync(), string.Join('\n', search.Logs.Lines) })
        {
            Assert.Contains(reason, text);
            Assert.DoesNotContain("hunter2", text);
        }
    }
}
