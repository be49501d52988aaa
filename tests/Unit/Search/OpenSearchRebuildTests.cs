using Broadsheet.Contracts;
using Broadsheet.Search.Engines.OpenSearch;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Filling and replacing the index in OpenSearch.</summary>
[Trait("level", "all")]
public sealed class OpenSearchRebuildTests : OpenSearchServiceTestBase
{
    private static readonly RebuildRequested Request = new() { Service = "search", RequestedAt = FakeExport.Noon };

    [Fact(Timeout = 180_000)]
    public async Task One_of_two_processes_rebuilds_while_both_answer_and_changes_reach_the_new_index()
    {
        SearchProcess[] both = [await StartAsync(), await StartAsync()];
        await Task.WhenAll(both.Select(search => search.WaitUntilReadyAsync()));
        Assert.Single(Storage.FullReads);
        await Index.Engine.WriteAsync([Article("stray")], rewrite: false, default);
        var pause = new TaskCompletionSource();
        Storage.Pause = pause.Task;
        foreach (var search in both)
            await search.Bus.Publish(Request);
        await TestWait.UntilAsync(() => both.All(search => GetProgress(search)?.Articles == 1));

        // The rebuild has written "a", and is about to write the old version of "b".
        await both[0].PublishAsync(Killed("a"));
        await both[1].PublishAsync(Killed("b"));
        await both[1].PublishAsync(Article("c"));
        await TestWait.UntilAsync(async () => await both[0].ListAsync() == "c stray");
        pause.SetResult();
        await TestWait.UntilAsync(async () =>
        {
            Assert.StartsWith("c", await both[0].ListAsync());
            return both.All(search => GetProgress(search) is { IsDone: true, Articles: 2 });
        });
        Assert.Equal("c", await both[1].ListAsync());
        Assert.Equal(2, Storage.FullReads.Count);
        Assert.Single((await Index.SendAsync(HttpMethod.Get, "-v*/_alias")).AsObject());
        Assert.Equal((2, false), await WriteAsync(Article("b")));
    }

    [Fact(Timeout = 180_000)]
    public async Task Another_process_resumes_the_rebuild_of_one_that_stopped()
    {
        Storage.Pause = new TaskCompletionSource().Task;
        var first = await StartAsync();
        await TestWait.UntilAsync(() => first.Get<OpenSearchMonitor>().Problem!.Contains(": 1 articles"));
        Assert.Equal("503", await first.ListAsync());
        var second = await StartAsync();
        await first.DisposeAsync();
        Storage.Pause = Task.CompletedTask;
        await second.WaitUntilReadyAsync();
        Assert.Equal("a b", await second.ListAsync());
        Assert.Equal(["?cursor=", "?cursor=1"], Storage.FullReads);
    }

    [Fact(Timeout = 180_000)]
    public async Task A_deleted_or_emptied_index_is_filled_again()
    {
        var search = await StartReadyAsync();
        await Index.SendAsync(HttpMethod.Delete, "-v*");
        await TestWait.UntilAsync(async () => Storage.FullReads.Count == 2 && await search.ListAsync() == "a b");
        await Index.SendAsync(HttpMethod.Post, "/_refresh");
        await Index.SendAsync(HttpMethod.Post, "/_delete_by_query?refresh", """{"query":{"match_all":{}}}""");
        await TestWait.UntilAsync(async () => Storage.FullReads.Count == 3 && await search.ListAsync() == "a b");
    }

    [Fact(Timeout = 180_000)]
    public async Task The_setting_alone_switches_the_engine_either_way()
    {
        const string Lucene = "--ConnectionStrings:OpenSearch=";
        await AssertListAsync("a b", Lucene);
        Storage.Articles = [Article("a"), Killed("b"), Article("c")];
        await AssertListAsync("a c");
        Storage.Articles = [Article("a"), Killed("b"), Killed("c"), Article("d")];
        await AssertListAsync("a d", Lucene);
        await AssertListAsync("a d");

        // Before Storage answers, Lucene would search whatever index it had left.
        Storage.Articles = [Killed("a"), Killed("b"), Killed("c"), Article("d")];
        await AssertListAsync("d");
        Assert.Empty(Directory.GetDirectories(Folder, "search", SearchOption.AllDirectories));

        async Task AssertListAsync(string ids, params string[] settings)
        {
            await using var search = await StartReadyAsync(settings);
            Assert.Equal(ids, await search.ListAsync());
        }
    }

    [Fact(Timeout = 180_000)]
    public async Task A_tombstone_has_no_text_and_outlasts_the_memory_of_deletions()
    {
        await Index.Indexes.CreateLiveAsync(default);
        await Index.SendAsync(HttpMethod.Put, "/_settings", """{"index.gc_deletes":"0s"}""");
        var blog = TestIndex.Article("blog", "Libel") with { Kind = ArticleKind.Live };
        LivePost post = new()
        {
            Id = "post",
            ArticleId = blog.Id,
            Revision = 1,
            Body = "<p>Slander.</p>",
            Published = TestIndex.Now,
            Updated = TestIndex.Now,
        };
        await Index.Engine.WritePostsAsync([post], default);
        foreach (var article in new[] { blog, TestIndex.Article("report", "Libel") })
        {
            await WriteAsync(article);
            await WriteAsync(article with { Version = 2, Status = ArticleStatus.Withdrawn });
            await Index.Indexes.RefreshAsync(default);
            Assert.Equal((2, false), await WriteAsync(article));
        }
        Assert.DoesNotContain("Libel", await ReadAllAsync());
        Assert.Contains("Slander", await ReadAllAsync());

        await WriteAsync(Erasure.CreateTombstone(blog.Id, TestIndex.Now));
        await Index.Engine.WritePostsAsync([post], default);
        Assert.DoesNotContain("Slander", await ReadAllAsync());
        Assert.Equal((Erasure.Version, false), await WriteAsync(blog with { Version = 3 }));

        async Task<string> ReadAllAsync()
        {
            await Index.Indexes.RefreshAsync(default);
            return (await Index.SendAsync(HttpMethod.Get, "/_search"))["hits"]!.ToJsonString();
        }
    }

    private static RebuildProgress? GetProgress(SearchProcess search) => search.Get<OpenSearchMonitor>().Rebuild;

    private async Task<(int, bool)> WriteAsync(Article article) =>
        (await Index.Engine.WriteAsync([article], rewrite: false, default))
            .Select(result => (result.Version, result.IsNew))
            .Single();
}
