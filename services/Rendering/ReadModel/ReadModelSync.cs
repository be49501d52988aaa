using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using Broadsheet.Rendering.Pages;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>Keeps the read model equal to the articles in Storage.</summary>
internal sealed class ReadModelSync : ExportSync
{
    private readonly ReadModelUpdater updater;
    private readonly LivePostUpdater postUpdater;
    private readonly IReadModel model;
    private readonly OtherBuilds otherBuilds;
    private readonly bool hasBroker;
    private bool hasReadCheckpoint;

    // Number of times that the model was emptied: in total, before this read began, and before the last complete read
    // began. A read during which the model was emptied is not complete, even if its checkpoint was saved.
    private int emptiedCount;
    private int emptiedCountAtStart;
    private int emptiedCountAtLastSync;

    public ReadModelSync(
        ReadModelUpdater updater,
        LivePostUpdater postUpdater,
        IReadModel model,
        OtherBuilds otherBuilds,
        IConfiguration configuration,
        FollowerContext context,
        ILogger<ReadModelSync> logger
    )
        : base("read-model-catch-up", context, logger)
    {
        (this.updater, this.postUpdater, this.model) = (updater, postUpdater, model);
        this.otherBuilds = otherBuilds;
        hasBroker = configuration.GetConnectionString("RabbitMQ") is { Length: > 0 };
        model.Emptied += () =>
        {
            Interlocked.Increment(ref emptiedCount);
            updater.IsComplete = false;
            RequestSync("rebuilding from Storage's export");
        };
    }

    protected override Task ApplyAsync(IReadOnlyList<ArticlePublished> changes, CancellationToken cancellation) =>
        Task.WhenAll(changes.Select(version => updater.UpdateAsync(version, cancellation)));

    protected override async Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation)
    {
        emptiedCountAtStart = Volatile.Read(ref emptiedCount);
        var checkpoint =
            emptiedCountAtStart == emptiedCountAtLastSync ? await model.GetCheckpointAsync(cancellation) : null;
        updater.IsComplete = checkpoint is not null;
        // Another process has filled the model, and may still be running.
        if (hasBroker && !hasReadCheckpoint && checkpoint is not null)
            otherBuilds.Suspect();
        hasReadCheckpoint = true;
        return checkpoint;
    }

    protected override async Task ApplyBatchAsync(
        IReadOnlyList<ArticlePublished> batch,
        bool rebuilding,
        CancellationToken cancellation
    )
    {
        List<LivePost> posts = [.. batch.SelectMany(published => published.Posts ?? [])];
        if (hasBroker && !rebuilding)
        {
            // While the broker is down, takedowns arrive only this way, so the next run must not wait for it.
            await updater.UpdateMissingAsync(batch, cancellation, Context.Bus.WaitWhileConnectedAsync);
            await postUpdater.UpdateAsync(posts, isNews: true, cancellation, Context.Bus.WaitWhileConnectedAsync);
            return;
        }

        // After a crash, a broker delivers unfinished events again. Without one they are lost, so this run repeats the
        // notifications of articles that are stored already.
        await updater.UpdateBatchAsync(batch, receipts: !rebuilding, cancellation);
        await postUpdater.UpdateAsync(posts, isNews: !rebuilding, cancellation);
    }

    protected override Task<string?> GetProgressAsync(CancellationToken cancellation) =>
        model.GetProgressAsync(cancellation);

    protected override Task SaveProgressAsync(string? progress, CancellationToken cancellation) =>
        model.SaveProgressAsync(progress, cancellation);

    protected override async Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation)
    {
        await model.SaveCheckpointAsync(asOf, cancellation);
        emptiedCountAtLastSync = emptiedCountAtStart;
        updater.IsComplete = emptiedCountAtLastSync == Volatile.Read(ref emptiedCount);
    }
}
