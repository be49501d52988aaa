using Broadsheet.Admin.Removals;
using Broadsheet.Clients;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Stores;
using MassTransit;

namespace Broadsheet.Admin.Samples;

/// <summary>
/// Finds the samples by the ids that their files give them, and removes them. It keeps no state of its own: each step
/// can be repeated, in any process, so another request finishes an interrupted removal.
/// </summary>
internal sealed class SampleRemover(
    StorageClient storage,
    IIntake intake,
    ErasureCleanup cleanup,
    KillReportReader receipts,
    SamplePublication publication,
    SiteRecordUpdater replica,
    IBus bus,
    IConfiguration configuration,
    TimeProvider time
)
{
    // With the longest last step, below the time for which Newsroom and the gateway wait.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan LookupInterval = TimeSpan.FromMilliseconds(200);

    // With MongoDB, each process of Rendering remembers the sections of the navigation for five seconds.
    private static readonly TimeSpan NavigationLag = TimeSpan.FromSeconds(5.5);

    /// <summary>The samples that a removal would take.</summary>
    public async Task<Result<SampleReport>> InspectAsync(CancellationToken cancellation)
    {
        if (await FindAsync(cancellation) is not [_, ..] samples)
            return new SampleReport();
        return publication.Inspect() with
        {
            Articles = samples.Count(sample => sample is { IsErased: false, IsEdited: false }),
            Edited = ListEdited(samples),
        };
    }

    /// <summary>Removes the samples, and waits some seconds for every process to confirm that.</summary>
    public async Task<Result<SampleReport>> RemoveAsync(bool includesEdited, CancellationToken cancellation)
    {
        var started = time.GetTimestamp();
        if (intake.ListSamples(isRemoval: true) is not { } ids)
            return new SampleReport { WaitingFor = ["the loading of the samples"] };

        foreach (var id in ids)
            if (!await intake.WaitForArticleAsync(id, cancellation))
                return IIntake.Late;
        if (await FindAsync(cancellation) is not [_, ..] samples)
            return new SampleReport();

        var chosen = samples.Where(sample => includesEdited || !sample.IsEdited).ToList();
        var kept = await cleanup.DeleteRecordsAsync(
            [.. chosen.Select(sample => sample.Id)],
            [.. chosen.SelectMany(sample => sample.Media).Distinct()],
            cancellation
        );

        var (tombstones, report) = (
            new List<ArticleState>(),
            new SampleReport { Edited = ListEdited(samples.Except(chosen)) }
        );
        foreach (var sample in chosen)
        {
            if (!sample.IsErased && report.Articles > 0 && time.GetElapsedTime(started) > Patience)
                return report with { WaitingFor = ["storage"] };
            var erased = await storage.EraseAsync(sample.Id, new(sample.Version, kept), cancellation);
            if (!erased.Ok)
                return erased.Problem;
            // Storage sends its receipt only once, so a crash loses it.
            await intake.RecordErasureAsync(erased.Value);
            await cleanup.RemoveDeletedAsync(sample.Media, cancellation);
            tombstones.Add(erased.Value);
            report = report with { Articles = report.Articles + (sample.IsErased ? 0 : 1) };
        }

        await intake.RemoveSampleBlocksAsync(cancellation);

        // The files go last: until then the newsroom offers the removal.
        if (await WaitForProcessesAsync(tombstones, started, cancellation) is { Count: > 0 } late)
            return report with { WaitingFor = late };
        var removed = publication.Remove();
        await replica.RefreshSettingsAsync();
        return removed.Then<SampleReport>(files => files with { Articles = report.Articles, Edited = report.Edited });
    }

    // The samples in Storage, erased ones included. One with unpublished edits counts as edited.
    private async Task<StoredSample[]> FindAsync(CancellationToken cancellation)
    {
        var stored = await storage.ListSamplesAsync(intake.ListSamples(isRemoval: false)!, cancellation).RequireAsync();
        if (stored.Where(sample => sample.Version != Erasure.Version).ToList() is not { Count: > 0 } present)
            return stored;
        var edited = await cleanup.FindEditedAsync(present.ConvertAll(sample => sample.Id), cancellation);
        return Array.ConvertAll(stored, sample =>
            edited.Contains(sample.Id) ? sample with { IsEdited = true } : sample
        );
    }

    // Returns the services whose receipts are still missing.
    private async Task<List<string>> WaitForProcessesAsync(
        List<ArticleState> tombstones,
        long started,
        CancellationToken cancellation
    )
    {
        var hasLag = configuration.GetMongoConnection() is not null && tombstones.Count > 0;
        while (true)
        {
            var targets = new List<RemovalTarget>();
            foreach (var tombstone in tombstones)
                targets.AddRange((await receipts.ReadAsync(tombstone, cancellation)).Targets);
            var late = targets
                .Where(target =>
                    target.RemovedAt is null
                    || (hasLag && target.Service == "rendering" && time.Now() < target.RemovedAt + NavigationLag)
                )
                .Select(target => target.Service)
                .Distinct()
                .ToList();
            if (late.Count == 0 && hasLag)
                await bus.PublishCancellableAsync(
                    new PagesChanged { Tags = ["navigation"], ChangedAt = time.Now() },
                    cancellation
                );
            if (late.Count == 0 || time.GetElapsedTime(started) > Patience)
                return late;
            await Task.Delay(LookupInterval, time, cancellation);
        }
    }

    private static Dictionary<string, string> ListEdited(IEnumerable<StoredSample> samples) =>
        samples.Where(sample => sample.IsEdited).ToDictionary(sample => sample.Id, sample => sample.Headline);
}
