using Broadsheet.Contracts;
using Broadsheet.Search.Engines;
using Broadsheet.Search.Queries;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>More pages ask for related articles than the engine may serve at a time.</summary>
public sealed class RelatedQueueTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task A_query_waits_for_its_turn_and_does_not_run_once_it_is_given_up()
    {
        using var index = new TestIndex();
        var engine = new SlowEngine(index.SearchEngine);
        var queue = new RelatedQueue(engine, TimeProvider.System);
        var running = Task.Run(() => queue.FindAsync("running", CancellationToken.None));
        await engine.Entered.Task.WaitAsync(Patience);

        using var page = new CancellationTokenSource();
        var givenUp = queue.FindAsync("given up", page.Token);
        var waiting = queue.FindAsync("waiting", CancellationToken.None);
        await page.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => givenUp.WaitAsync(Patience));
        Assert.Equal(1, engine.Queries);

        engine.Released.SetResult();
        await Task.WhenAll(running, waiting).WaitAsync(Patience);
        Assert.Equal(2, engine.Queries);
    }

    private sealed class SlowEngine(ISearchEngine engine) : ISearchEngine
    {
        public TaskCompletionSource Entered { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Released { get; } = new();

        public int Queries { get; private set; }

        public int MaxOptionalQueries => 1;

        public IIndexView OpenView(CancellationToken cancellation)
        {
            Queries++;
            if (Entered.TrySetResult())
                Released.Task.Wait(Patience, cancellation);
            return engine.OpenView(cancellation);
        }

        public Task<IReadOnlyList<WriteResult>> WriteAsync(
            IReadOnlyList<Article> articles,
            bool rewrite,
            CancellationToken cancellation
        ) => engine.WriteAsync(articles, rewrite, cancellation);

        public Task WritePostsAsync(IReadOnlyList<LivePost> posts, CancellationToken cancellation) =>
            engine.WritePostsAsync(posts, cancellation);

        public Task WaitUntilVisibleAsync(CancellationToken cancellation) => engine.WaitUntilVisibleAsync(cancellation);
    }
}
