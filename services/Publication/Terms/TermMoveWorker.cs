using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Terms;

/// <summary>Runs the <see cref="TermMove"/>s page by page. Any process goes on from the stored cursor.</summary>
internal sealed partial class TermMoveWorker(
    DocumentCollection<TermMove> moves,
    SiteRecordStore records,
    StorageClient storage,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<TermMoveWorker> logger
) : BackgroundService, IBackgroundJob
{
    /// <summary>The time after which another process takes over.</summary>
    public static readonly TimeSpan LeaseTime = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ReplicaDelay = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    // Longer than a process of Storage needs to learn of a rename whose event it has missed.
    private static readonly TimeSpan LastLookDelay = TimeSpan.FromMinutes(2);

    private readonly JobTimer timer = new(time);

    // Whether the pause is one between two steps of a move.
    private volatile bool isResting;

    /// <summary>Looks for due moves now.</summary>
    public void Wake() => timer.Wake();

    public bool IsIdle => timer.IsWaiting && !isResting;

    public void PollNow() => timer.Wake();

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            var wait = PollInterval;
            try
            {
                var known = await moves.ListAsync(stopping);
                isResting = known.Any(move => move is { IsFinished: false, Problem: null });
                var next = known.MinBy(move => move.DueAt);
                if (next?.DueAt <= time.Now())
                {
                    await StepAsync(next.Id, stopping);
                    continue;
                }
                if (next?.DueAt - time.Now() is { } rest && rest < wait)
                    wait = rest > TimeSpan.Zero ? rest : TimeSpan.Zero;
            }
            catch (Exception exception) when (!stopping.IsCancellationRequested)
            {
                Log.Failed(logger, exception.Message);
            }
            await timer.WaitAsync(wait, stopping);
        }
    }

    private async Task StepAsync(string id, CancellationToken cancellation)
    {
        var (lease, start) = (Guid.NewGuid().ToString("N"), time.Now());
        var move = await moves.ChangeAsync(
            id,
            known => known.DueAt > start ? known : known with { Lease = lease, DueAt = start + LeaseTime },
            cancellation
        );
        if (move?.Lease != lease)
            return;
        var step = await RefileAsync(move, cancellation);
        if (step.Value?.IsAtEnd == true && move.IsFinished)
        {
            await moves.RemoveAsync(
                new DocumentQuery(
                    (nameof(TermMove.Id), Comparison.Equal, id),
                    (nameof(TermMove.Lease), Comparison.Equal, lease)
                ),
                cancellation
            );
            return;
        }
        var now = time.Now();
        var next =
            step.Ok
                ? move with
                {
                    Moved = move.Moved + step.Value.Moved,
                    Checked = move.Checked + step.Value.Checked,
                    Cursor = step.Value.Cursor,
                    IsFinished = move.IsFinished || step.Value.IsAtEnd,
                    // It rests as long as it has worked, so that news do not wait behind the archive.
                    DueAt = now + (step.Value.IsAtEnd ? LastLookDelay : now - start),
                    Problem = null,
                }
            : step.Problem.Status == StatusCodes.Status409Conflict ? move with { DueAt = now + ReplicaDelay }
            : move with { DueAt = now + RetryDelay, Problem = step.Problem.Detail };
        await moves.ChangeAsync(id, known => known.Lease == lease ? next : known, cancellation);
        if (next.IsFinished && !move.IsFinished)
            Log.Finished(logger, next.Moved, id);
    }

    private async Task<Result<RefileProgress>> RefileAsync(TermMove move, CancellationToken cancellation)
    {
        var (taxonomy, key) = (site.Value.GetTaxonomy(), Term.GetKey(move.Kind, move.From));
        var stored = (await records.FindAsync(Term.GetRecordKind(move.Kind), key, cancellation))?.Read<Term>();
        var known = taxonomy.GetRecords(move.Kind).GetValueOrDefault(key);
        return GetTarget(stored).SequenceEqual(GetTarget(known))
            ? await storage.RefileAsync(
                new(move.Kind, move.From, taxonomy.Resolve(move.Kind, move.From), move.Cursor),
                cancellation
            )
            : new Problem("This process has not received the new name yet.", StatusCodes.Status409Conflict);

        static IReadOnlyList<string> GetTarget(Term? record) => record?.MovedTo ?? record?.Names ?? [];
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Moved {Count} articles of {Term} to their new name")]
        public static partial void Finished(ILogger logger, int count, string term);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not move the articles of a renamed term ({Reason}); trying again"
        )]
        public static partial void Failed(ILogger logger, string reason);
    }
}
