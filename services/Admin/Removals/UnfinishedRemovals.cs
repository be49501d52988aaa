using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Admin.Removals;

/// <summary>Repeats erasures and picture kills until the outage that has interrupted them is over.</summary>
internal sealed class UnfinishedRemovals(DocumentCollection<UnfinishedRemoval> records, IServiceProvider services)
    : Job(new(Name, TimeSpan.FromMinutes(1)) { FirstPause = TimeSpan.FromSeconds(10) })
{
    public const string Promise = "The site repeats it every minute until it is done.";

    private const string Name = "unfinished-removals";

    private volatile bool hasAny;

    /// <summary>The warning for the health check, or null. Anyone may see it.</summary>
    public string? Warning => hasAny ? "An erasure or a picture's kill is not finished. " + Promise : null;

    /// <summary>Keeps a removal whose problem is an outage. Returns the problem for its sender.</summary>
    public async Task<Problem> RecordAsync(UnfinishedRemoval removal, Problem problem)
    {
        if (problem.Status != StatusCodes.Status503ServiceUnavailable)
            return problem;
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
        hasAny = await records.CountAsync(new() { IsScan = true }, CancellationToken.None) > 0;
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        var unfinished = await records.ScanAsync(stopping);
        hasAny = unfinished.Count > 0;
        foreach (var removal in unfinished)
        {
            var problem = await RepeatAsync(removal, stopping);
            // The request that ordered it has failed, and so left no entry.
            if (problem is null)
                await ApiAudit.RecordAsync(
                    services,
                    removal.IsPicture ? "media.killed" : "article.erased",
                    removal.Id,
                    Name,
                    removal.By ?? Name
                );
            // Another status means that nothing is left to do, as for an article that was revived meanwhile.
            if (problem?.Status != StatusCodes.Status503ServiceUnavailable)
                await RemoveAsync(removal.Id);
        }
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
