using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.LivePosts;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>A service reads Storage's real export over a connection that breaks or hangs.</summary>
public sealed class ExportResumeTests : IAsyncLifetime
{
    private const int Count = 1_100;
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly RebuildRequested Request = new() { Service = "search", RequestedAt = Noon };

    private readonly TemporaryFolder folder = new();
    private readonly ConcurrentQueue<string> received = [];
    private readonly Queue<(int Lines, bool Hangs)> interruptions = [];
    private SqliteArticleStore store = null!;
    private ServiceProvider services = null!;
    private DateTimeOffset? checkpoint;
    private string? progress;
    private bool ignoresCursor;

    public async ValueTask InitializeAsync()
    {
        store = new SqliteArticleStore(folder.GetFilePath("articles.db"));
        services = await StorageServices.StartAsync(store, new FakeTimeProvider(Noon));
        await Task.WhenAll(Enumerable.Range(0, Count).Select(number => store.SaveAsync(Create(number), null, default)));
    }

    public async ValueTask DisposeAsync()
    {
        await services.DisposeAsync();
        store.Dispose();
        folder.Dispose();
    }

    [Fact]
    public async Task A_checkpoint_of_a_clock_that_was_ahead_hides_no_later_change()
    {
        checkpoint = DateTimeOffset.UtcNow.AddDays(1);
        await store.SaveAsync(Create(Count) with { StoredAt = DateTimeOffset.UtcNow.AddHours(-1) }, null, default);
        using var sync = await StartAsync();
        await WaitAsync(() => sync.NotReadyReason is null);
        Assert.Contains(GetId(Count), received);
        Assert.True(checkpoint <= DateTimeOffset.UtcNow);
    }

    [Fact]
    public async Task A_first_read_goes_on_from_the_last_page_after_Storage_broke_off()
    {
        interruptions.Enqueue((1_050, Hangs: false));
        using var sync = await StartAsync();
        await WaitAsync(() => sync.NotReadyReason is null);
        Assert.Equal(Enumerable.Range(0, Count).Select(GetId), received);
        Assert.Null(progress);
    }

    [Fact]
    public async Task A_read_that_broke_off_among_the_posts_repeats_no_article_and_gets_later_changes()
    {
        for (var number = 0; number < 201; number++)
            await store.Posts.SaveAsync(CreatePost(number), 0, default);
        // The articles, their three cursors, and the first page of posts with its cursor.
        interruptions.Enqueue((Count + 3 + 2, Hangs: true));
        using (var first = await StartAsync())
        {
            await WaitAsync(() => received.Count == Count + 1);
            await first.StopAsync(default);
        }
        received.Clear();
        await store.SaveAsync(Create(Count) with { StoredAt = DateTimeOffset.UtcNow }, null, default);
        using var second = await StartAsync();
        await WaitAsync(() => second.NotReadyReason is null);
        Assert.Equal(["post200", GetId(Count)], received);
    }

    [Fact]
    public async Task A_new_process_is_ready_and_finishes_the_rebuild_that_its_predecessor_was_asked_for()
    {
        checkpoint = DateTimeOffset.UtcNow;
        using (var first = await StartAsync())
        {
            await WaitAsync(() => first.NotReadyReason is null);
            interruptions.Enqueue((520, Hangs: true));
            first.RequestRebuild(Request);
            await WaitAsync(() => first.Rebuild is { Articles: 500, Total: Count });
            await first.StopAsync(default);
        }
        interruptions.Enqueue((520, Hangs: true));
        using (var second = await StartAsync())
        {
            await WaitAsync(() => second.Rebuild is { Articles: 1_000, ResumedAfter: 500 });
            Assert.Null(second.NotReadyReason);
            await second.StopAsync(default);
        }
        using var third = await StartAsync();
        await WaitAsync(() => third.Rebuild is { IsDone: true });
        Assert.Equal((Request, Count), (third.Rebuild!.Request, third.Rebuild.Articles));
        Assert.Equal(Enumerable.Range(0, Count).Select(GetId), received);
        Assert.Null(progress);
    }

    [Fact]
    public async Task A_Storage_of_an_earlier_release_is_read_from_the_beginning()
    {
        interruptions.Enqueue((520, Hangs: true));
        using (var first = await StartAsync())
        {
            await WaitAsync(() =>
                first.NotReadyReason == "rebuilding from Storage's export: 500 articles so far, of about 1100"
            );
            await first.StopAsync(default);
        }
        received.Clear();
        ignoresCursor = true;
        using var second = await StartAsync();
        await WaitAsync(() => second.NotReadyReason is null);
        Assert.Equal(Enumerable.Range(0, Count).Select(GetId), received);
    }

    private static string GetId(int number) => $"{number:x16}";

    private static StoredArticle Create(int number) =>
        new()
        {
            Article = new Article
            {
                Id = GetId(number),
                Version = 1,
                Language = "en",
                Section = ["News"],
                Headline = "Bridge closed",
                Body = "<p>Closed.</p>",
                FirstPublished = Noon,
                Updated = Noon,
                Source = new Source { Name = "Desk" },
                Path = "/articles/" + GetId(number),
            },
            StoredAt = Noon,
            Newest = new(Noon, Noon),
            FirstPublicVersion = 1,
        };

    private static StoredLivePost CreatePost(int number) =>
        new()
        {
            Post = new LivePost
            {
                Id = $"post{number}",
                ArticleId = GetId(0),
                Revision = 1,
                Body = "<p>Still closed.</p>",
                Published = Noon,
                Updated = Noon,
            },
            StoredAt = Noon.AddSeconds(number),
        };

    private static async Task WaitAsync(Func<bool> isDone)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (!isDone())
        {
            Assert.False(limit.IsCancellationRequested, "The service did not get that far.");
            await Task.Delay(10);
        }
    }

    private async Task<RecordingSync> StartAsync()
    {
        var sync = new RecordingSync(this);
        await sync.StartAsync();
        return sync;
    }

    private sealed class RecordingSync(ExportResumeTests test)
        : ExportSync(
            "test",
            new(new ExportHandler(test), new(NullLogger<BusConnectionMonitor>.Instance), TimeProvider.System),
            NullLogger.Instance
        ),
            IDisposable
    {
        private JobRunner runner = null!;

        public Task StartAsync()
        {
            runner = new([this], test.services, TimeProvider.System, NullLogger<JobRunner>.Instance);
            return runner.StartedAsync(default);
        }

        public Task StopAsync(CancellationToken cancellation) => runner.StopAsync(cancellation);

        public void Dispose() => runner.Dispose();

        protected override Task ApplyAsync(IReadOnlyList<ArticlePublished> changes, CancellationToken cancellation) =>
            throw new NotSupportedException();

        protected override Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation) =>
            Task.FromResult(test.checkpoint);

        protected override Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation) =>
            Task.FromResult(test.checkpoint = asOf);

        protected override Task<string?> GetProgressAsync(CancellationToken cancellation) =>
            Task.FromResult(test.progress);

        protected override Task SaveProgressAsync(string? progress, CancellationToken cancellation) =>
            Task.FromResult(test.progress = progress);

        protected override Task ApplyBatchAsync(
            IReadOnlyList<ArticlePublished> batch,
            bool rebuilding,
            CancellationToken cancellation
        )
        {
            foreach (var line in batch)
                test.received.Enqueue(line.Posts?[0].Id ?? line.Article.Id);
            return Task.CompletedTask;
        }
    }

    private sealed class ExportHandler(ExportResumeTests test) : HttpMessageHandler, IHttpClientFactory
    {
        public HttpClient CreateClient(string name) => new(this, false) { BaseAddress = new("http://127.0.0.1") };

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var isFull = request.RequestUri!.Query.Contains("cursor", StringComparison.Ordinal);
            var (context, body) = (new DefaultHttpContext(), new MemoryStream());
            context.Request.QueryString = new(isFull && test.ignoresCursor ? "" : request.RequestUri.Query);
            context.Response.Body = body;
            await ArticleExport.StreamArticlesAsync(
                context,
                test.store,
                test.store.Posts,
                test.services.GetRequiredService<ArticleEditor>(),
                Options.Create(new Site.SiteOptions()),
                TimeProvider.System
            );
            var response = new HttpResponseMessage { Content = new ByteArrayContent(body.ToArray()) };
            if (isFull && test.interruptions.TryDequeue(out var interruption))
            {
                var lines = Encoding.UTF8.GetString(body.ToArray()).Split('\n').Take(interruption.Lines);
                var sent = Encoding.UTF8.GetBytes(string.Join('\n', lines) + (interruption.Hangs ? "\n" : "\n{\"art"));
                var pipe = new Pipe(new PipeOptions(pauseWriterThreshold: 0));
                await pipe.Writer.WriteAsync(sent, cancellationToken);
                if (!interruption.Hangs)
                    await pipe.Writer.CompleteAsync();
                response.Content = new StreamContent(pipe.Reader.AsStream());
            }
            foreach (var (name, value) in context.Response.Headers)
                response.Headers.TryAddWithoutValidation(name, value.ToString());
            return response;
        }
    }
}
