using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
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
) : Job(new("term-moves", PollInterval) { IsPolling = true })
{
    /// <summary>The time after which another process takes over.</summary>
    public static readonly TimeSpan LeaseTime = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ReplicaDelay = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    // Longer than a process of Storage needs to learn of a rename whose event it has missed.
    private static readonly TimeSpan LastLookDelay = TimeSpan.FromMinutes(2);

    private static readonly LeaseTerms<TermMove> LeaseTerms = new(
        LeaseTime,
        move => (move.Lease, move.DueAt),
        (move, holder, end) => move with { Lease = holder, DueAt = end }
    );

    // Whether the pause is one between two steps of a move.
    private volatile bool isResting;

    protected override bool HasWork => isResting;

    public override async Task RunAsync(CancellationToken stopping)
    {
        var known = await moves.ScanAsync(stopping);
        isResting = known.Any(move => move is { IsFinished: false, Problem: null });
        if (known.MinBy(move => move.DueAt) is not { } next)
            return;
        var rest = next.DueAt - time.Now();
        NextPause = TimeSpan.FromTicks(Math.Clamp(rest.Ticks, 0, PollInterval.Ticks));
        if (StoredTimes.IsDue(next.DueAt, time.Now()))
            await StepAsync(next.Id, stopping);
    }

    private async Task StepAsync(string id, CancellationToken cancellation)
    {
        var start = time.Now();
        await using var held = await moves.TryLeaseAsync(id, LeaseTerms, time, logger, cancellation);
        if (held?.Record is not { Lease: var lease } move)
            return;
        var step = await RefileAsync(move, cancellation).CatchOutageAsync();
        if (step.Value?.IsAtEnd == true && move.IsFinished)
        {
            await moves.RemoveAsync(
                new DocumentQuery<TermMove>(TermMove.ById.Is(id), TermMove.ByLease.Is(lease)),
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
        await moves.ChangeAsync(id, known => known.Lease == lease ? next with { Lease = null } : known, cancellation);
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
    }
}
