using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Deletes renditions that Storage has not made or served for <see cref="StorageOptions.RenditionLifetime"/>. An index
/// of their last uses names the pictures that are due, so a sweep reads no others.
/// </summary>
internal sealed partial class RenditionExpiry(
    IMediaStore store,
    DocumentCollection<RenditionUse> uses,
    RenditionService renditions,
    IOptions<StorageOptions> options,
    TimeProvider time,
    ILogger<RenditionExpiry> logger
)
{
    // Renditions of earlier releases have no record. The record with this id is due one lifetime after the first sweep,
    // and then causes the only pass over all pictures.
    private const string UnrecordedId = "unrecorded";
    private const int BatchSize = 500;

    private static readonly DateTimeOffset Never = new(9999, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly HashSet<string> None = [];

    private readonly TimeSpan lifetime = options.Value.RenditionLifetime;

    /// <summary>Writes the uses that were collected since the last call.</summary>
    public async Task RecordUsesAsync(CancellationToken cancellation)
    {
        var now = time.Now();
        // A popular rendition costs thirty writes in a lifetime, however often it is read.
        var recent = now - (lifetime > TimeSpan.Zero ? lifetime / 30 : TimeSpan.FromDays(1));
        await Parallel.ForEachAsync(renditions.Uses.TakeAll(), cancellation, async (names, _) =>
            await uses.UpsertAsync(names.Key, known => AddUses(known, names), cancellation)
        );

        RenditionUse AddUses(RenditionUse? known, IGrouping<string, string> names) =>
            known is not null && names.All(name => known.Times.Any(use => use.Name == name && use.Time > recent))
                ? known
                : RenditionUse.Create(
                    names.Key,
                    [
                        .. names
                            .Select(name => new RenditionUse.Entry(name, now))
                            .UnionBy(known?.Times ?? [], use => use.Name),
                    ]
                );
    }

    /// <summary>Deletes the renditions that are due.</summary>
    public async Task SweepAsync(CancellationToken cancellation)
    {
        if (lifetime == TimeSpan.Zero)
            return;
        var now = time.Now();
        var limit = now - lifetime;
        var unrecorded = await uses.UpsertAsync(
            UnrecordedId,
            known => known ?? new(UnrecordedId, now, []),
            cancellation
        );
        var due = new DocumentQuery<RenditionUse>(
            RenditionUse.ByOldest.LessThan(limit),
            RenditionUse.ById.IsNot(UnrecordedId)
        )
        {
            OrderBy = RenditionUse.ByOldest,
            Limit = BatchSize,
        };
        while (await uses.ListAsync(due, cancellation) is { Count: > 0 } batch)
            foreach (var use in batch)
                await ExpireAsync(use, limit, cancellation);
        if (unrecorded!.Oldest < limit)
            await ExpireUnrecordedAsync(unrecorded, cancellation);
    }

    // The files go before the record, so that a crash leaves none without a record.
    private async Task ExpireAsync(RenditionUse use, DateTimeOffset limit, CancellationToken cancellation)
    {
        await store.DeleteRenditionsAsync(use.Id, ListKept(use).Select(kept => kept.Name).ToHashSet(), cancellation);
        await uses.ChangeAsync(
            use.Id,
            known => ListKept(known) is { Count: > 0 } kept ? RenditionUse.Create(use.Id, kept) : known,
            cancellation
        );
        await uses.RemoveAsync(
            new DocumentQuery<RenditionUse>(RenditionUse.ById.Is(use.Id), RenditionUse.ByOldest.LessThan(limit)),
            cancellation
        );

        List<RenditionUse.Entry> ListKept(RenditionUse record) => [.. record.Times.Where(entry => entry.Time >= limit)];
    }

    private async Task ExpireUnrecordedAsync(RenditionUse pass, CancellationToken cancellation)
    {
        var count = 0;
        var left = store
            .ListAsync(cancellation)
            .SkipWhile(medium => string.CompareOrdinal(medium.Id, pass.Position) <= 0);
        await foreach (var batch in left.Chunk(BatchSize))
        {
            foreach (var medium in batch)
                if (await uses.FindAsync(medium.Id, cancellation) is null)
                    await store.DeleteRenditionsAsync(medium.Id, None, cancellation);
            await uses.ChangeAsync(UnrecordedId, known => known with { Position = batch[^1].Id }, cancellation);
            Log.Checked(logger, count += batch.Length);
        }
        await uses.SetAsync(pass with { Oldest = Never }, cancellation);
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Expiring renditions that have no recorded use, once: {Count} pictures checked"
        )]
        public static partial void Checked(ILogger logger, int count);
    }
}
