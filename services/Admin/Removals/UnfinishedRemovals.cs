using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Admin.Removals;

/// <summary>Repeats erasures and picture kills that an outage or a crash has interrupted.</summary>
internal sealed class UnfinishedRemovals(
    DocumentCollection<UnfinishedRemoval> records,
    ActJournal journal,
    TimeProvider time,
    IServiceProvider services
) : Job(new(Name, TimeSpan.FromMinutes(1)) { FirstPause = TimeSpan.FromSeconds(10) })
{
    public const string Promise = "The site repeats it every minute until it is done.";

    private const string Name = "unfinished-removals";

    private static readonly TimeSpan RequestTime = TimeSpan.FromSeconds(45);

    private volatile bool hasAny;

    /// <summary>The warning for the health check, or null. Anyone may see it.</summary>
    public string? Warning => hasAny ? "An erasure or a picture's kill is not finished. " + Promise : null;

    /// <summary>Writes a removal down before its first step, so that it is finished after a crash.</summary>
    public Task BeginAsync(UnfinishedRemoval removal) =>
        records.SetAsync(removal with { RunningUntil = time.Now() + RequestTime }, CancellationToken.None);

    /// <summary>Keeps a removal whose problem is an outage, and drops any other. Returns the problem to send.</summary>
    public async Task<Problem> RecordAsync(UnfinishedRemoval removal, Problem problem)
    {
        if (problem.Status != StatusCodes.Status503ServiceUnavailable)
        {
            await RemoveAsync(removal.Id);
            return problem;
        }
        await records.SetAsync(removal, CancellationToken.None);
        hasAny = true;
        return problem.WithCode("removal.pending") with { Detail = $"{problem.Detail} {Promise}" };
    }

    public async Task<bool> ContainsAsync(string id, CancellationToken cancellation) =>
        await records.FindAsync(id, cancellation) is not null;

    public async Task RemoveAsync(string id)
    {
        if (!await ContainsAsync(id, CancellationToken.None))
            return;
        await records.RemoveAsync(id, CancellationToken.None);
        hasAny = await ListInterruptedAsync(CancellationToken.None) is not [];
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        var unfinished = await ListInterruptedAsync(stopping);
        hasAny = unfinished.Count > 0;
        foreach (var removal in unfinished)
        {
            var problem = await RepeatAsync(removal, stopping);
            // The request that ordered it has failed, and so left no entry.
            if (problem is null)
                await journal.RecordAsync(
                    new(removal.By ?? Name, KeyId: Name),
                    removal.IsPicture ? "media.killed" : "article.erased",
                    removal.Id
                );
            // Another status means that nothing is left to do, as for an article that was revived meanwhile.
            if (problem?.Status != StatusCodes.Status503ServiceUnavailable)
                await RemoveAsync(removal.Id);
        }
    }

    private async Task<List<UnfinishedRemoval>> ListInterruptedAsync(CancellationToken cancellation)
    {
        var begun = await records.ScanAsync(cancellation);
        return [.. begun.Where(removal => removal.RunningUntil is null || removal.RunningUntil <= time.Now())];
    }

    // Resolved late, because both record their failures here.
    private async Task<Problem?> RepeatAsync(UnfinishedRemoval removal, CancellationToken stopping) =>
        removal.IsPicture
            ? (
                await services.GetRequiredService<PictureKiller>().KillAsync(removal, stopping).CatchOutageAsync()
            ).Problem
            : (
                await services
                    .GetRequiredService<KilledArticleEraser>()
                    .EraseAsync(removal.Id, removal.By, stopping)
                    .CatchOutageAsync()
            ).Problem;
}
