using Broadsheet.Contracts;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Rendering.Pages;
using MassTransit;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// The only writer of the read model. Events are published from the stored state, even if nothing was written now: a
/// redelivered event repeats notifications that a crash may have lost.
/// </summary>
internal sealed partial class ReadModelUpdater
{
    private readonly IReadModel model;
    private readonly IBus bus;
    private readonly BusConnectionMonitor connection;
    private readonly TimeProvider time;
    private readonly ILogger<ReadModelUpdater> logger;
    private readonly RequestBatcher<ArticlePublished> batcher;
    private volatile bool isComplete;

    public ReadModelUpdater(
        IReadModel model,
        IBus bus,
        BusConnectionMonitor connection,
        TimeProvider time,
        ILogger<ReadModelUpdater> logger
    )
    {
        this.model = model;
        this.bus = bus;
        this.connection = connection;
        this.time = time;
        this.logger = logger;
        batcher = new((versions, cancellation) => UpdateBatchAsync(versions, receipts: true, cancellation));
    }

    /// <summary>
    /// The model has once held everything that Storage had. Lists are shown only then; before that, a missing article
    /// may still arrive.
    /// </summary>
    public bool IsComplete
    {
        get => isComplete;
        set => isComplete = value;
    }

    /// <summary>
    /// Stores a version, batched with others that arrive at the same time, so that a flood of articles changes pages
    /// once per batch.
    /// </summary>
    public async Task UpdateAsync(ArticlePublished version, CancellationToken cancellation)
    {
        await batcher.SubmitAsync(version, cancellation);
        // Not of articles that the export brings: they may be old.
        SiteMetrics.RecordStep("visible", version.StoredAt, time.Now());
    }

    /// <summary>
    /// Stores the versions that the model does not have yet, for example because an event was lost. The others cost one
    /// query and change no page.
    /// </summary>
    public async Task UpdateMissingAsync(
        IReadOnlyList<ArticlePublished> versions,
        CancellationToken cancellation,
        Func<Task, Task>? waitForEvents = null
    )
    {
        var known = (
            await model.FindAsync([.. versions.Select(version => version.Article.Id).Distinct()], cancellation)
        ).ToDictionary(article => article.Id, article => article.Version);
        await UpdateBatchAsync(
            [
                .. versions.Where(version =>
                    !known.TryGetValue(version.Article.Id, out var number) || number < version.Article.Version
                ),
            ],
            receipts: true,
            cancellation,
            waitForEvents
        );
    }

    /// <summary>
    /// Stores versions, then publishes one event to all gateways and, if <paramref name="receipts"/>, receipts to
    /// Ingestion. The event to the gateways is first, because readers wait for it.
    /// A batch without receipts is part of a rebuild, and also replaces rows of the same version.
    /// </summary>
    public async Task UpdateBatchAsync(
        IReadOnlyList<ArticlePublished> versions,
        bool receipts,
        CancellationToken cancellation,
        Func<Task, Task>? waitForEvents = null
    )
    {
        var complete = versions
            .Where(version => version.Article.Path is { Length: > 1 } && version.Article.Section.Count > 0)
            .ToList();
        foreach (var version in versions.Except(complete))
            Log.SkippedWithoutPath(logger, version.Article.Id);
        if (complete.Count == 0)
            return;
        var hasNewSection = await HasNewSectionAsync(complete, cancellation);
        var stored = await model.StoreAsync(complete.ConvertAll(DateWithdrawal), cancellation, rewrite: !receipts);
        var erased = stored.Where(version => version.Article.IsErased() && !version.Article.IsExpired()).ToList();
        foreach (var version in erased)
            await model.DeletePostsAsync(version.Article.Id, cancellation);
        var now = time.Now();
        // Open pages get no messages about articles that a rebuild reads.
        var changes = receipts
            ? complete
                .Zip(stored, (version, storedVersion) =>
                    PageTags.CreatePageChange(
                        version.Article,
                        version.StoredAt,
                        storedVersion,
                        now,
                        version.FirstPublicVersion ?? 1
                    )
                )
                .OfType<PageChange>()
            : [];
        var changed = PageTags.GetChanges(stored, now);
        var changesNavigation = hasNewSection || erased.Count > 0 || await HasExpiredSectionAsync(stored, cancellation);
        var pages = bus.PublishCancellableAsync(
            changed with
            {
                // An erased article may have been the last one of its section.
                Tags = changesNavigation ? [.. changed.Tags, PageTags.Navigation] : changed.Tags,
                Changes = [.. changes],
                Withdrawn = receipts ? WithdrawnVersion.Find(stored.Select(version => version.Article)) : [],
            },
            cancellation
        );
        var publishing = Task.WhenAll(pages, SendReceiptsAsync(receipts ? stored : [], now, cancellation));
        await (waitForEvents ?? connection.WaitUnlessStalledAsync)(publishing);
        foreach (var version in complete)
            SiteMetrics.RecordNewest("pages", version.StoredAt);
    }

    // Every page has the navigation, and thousands of items may expire in a day.
    private async Task<bool> HasExpiredSectionAsync(IReadOnlyList<StoredVersion> stored, CancellationToken cancellation)
    {
        var lists = stored.Where(version => version.Article.IsExpired()).SelectMany(version => version.ListsBefore);
        foreach (var section in lists.Where(ListNames.IsSection).Distinct())
            if (await model.ListArticlesAsync(section, 0, 1, bodies: false, cancellation) is [])
                return true;
        return false;
    }

    // A withdrawn article is listed only as a deletion mark, which is dated and sorted by the withdrawal.
    private static ArticlePublished DateWithdrawal(ArticlePublished version) =>
        version.Article.Status == ArticleStatus.Withdrawn
            ? version with
            {
                Article = version.Article with { FirstPublished = version.StoredAt, Updated = version.StoredAt },
            }
            : version;

    // Whether an article is the first in its outermost section, which the navigation then shows. With more sections
    // than it could ever hold, nobody looks.
    private async Task<bool> HasNewSectionAsync(
        IReadOnlyList<ArticlePublished> versions,
        CancellationToken cancellation
    )
    {
        var outermost = versions
            .Where(version => version.Article.Status == ArticleStatus.Published)
            .Select(version => SectionAddresses.LevelsInEdition(version.Article)[0])
            .Distinct()
            .GroupBy(SectionAddresses.ParentOf);
        foreach (var sections in outermost)
        {
            var known = await model.ListNavigationAsync(
                sections.Key,
                PageContextBuilder.OutermostSections,
                cancellation
            );
            if (
                known.Count < PageContextBuilder.OutermostSections
                && sections.Except(known.Select(section => section.Address)).Any()
            )
                return true;
        }
        return false;
    }

    private async Task SendReceiptsAsync(
        IReadOnlyList<StoredVersion> stored,
        DateTimeOffset visibleAt,
        CancellationToken cancellation
    )
    {
        await bus.PublishEventsAsync(
            [
                .. stored.Select(version => new ArticleVisible
                {
                    ArticleId = version.Article.Id,
                    Version = version.Article.Version,
                    VisibleAt = visibleAt,
                }),
            ],
            null,
            cancellation
        );
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Skipped article {Id}, because it has no path or no section"
        )]
        public static partial void SkippedWithoutPath(ILogger logger, string id);
    }
}
