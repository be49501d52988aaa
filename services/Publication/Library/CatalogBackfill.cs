using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Library;

/// <summary>
/// Catalogues the pictures that Storage had before there was a library, with the words of their articles. It runs
/// once, and again after a restore, because the backup may be of an earlier release. A repetition does no harm.
/// </summary>
internal sealed class CatalogBackfill(
    DocumentCollection<CatalogBackfill.State> states,
    MediaCatalog catalog,
    StorageClient storage,
    TimeProvider time
) : Job(new("media-catalogue", Interval) { FirstPause = FirstDelay, IsMonitor = true })
{
    private const string StateId = "pictures";

    private static readonly TimeSpan FirstDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);

    public static DocumentSchema<State> Schema { get; } =
        new("mediaBackfills") { Holds = HeldData.None, IsBackedUp = false };

    /// <summary>Asks for a run when a restore has sent nothing for a while.</summary>
    public async Task PostponeAsync(CancellationToken cancellation)
    {
        var soonest = time.Now() + Interval;
        if (!((await states.FindAsync(StateId, cancellation))?.DueAt > soonest))
            await states.SetAsync(new(StateId) { DueAt = soonest + Interval }, cancellation);
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        var state = await states.FindAsync(StateId, stopping);
        if (state is not null && !(state.DueAt <= time.Now()))
            return;
        await AddMissingAsync(stopping);
        await states.UpsertAsync(StateId, known => known == state ? new(StateId) : known, stopping);
    }

    private async Task AddMissingAsync(CancellationToken stopping)
    {
        // Read whole before the slow work, which would outlast a cursor of the database.
        var media = await storage.Media.ListAsync(stopping).RequireAsync();
        foreach (var some in media.Chunk(4))
            await Task.WhenAll(some.Select(AddAsync));

        async Task AddAsync(Medium medium)
        {
            var known = await catalog.FindAsync(medium.Id, stopping);
            if (known is not (null or { SearchText: "", IsEdited: false }))
                return;
            var uses = await storage.ListMediumUsesAsync(medium.Id, stopping).RequireAsync();
            foreach (var use in Enumerable.Reverse(uses))
                await catalog.AddAsync(MediaEntry.From(medium, use), stopping);
            if (uses.Length == 0 && known is null)
                await catalog.AddAsync(MediaEntry.From(medium), stopping);
        }
    }

    /// <summary>The one record of the backfill. It is missing before the first run.</summary>
    internal sealed record State(string Id) : ExtensibleRecord, IDocument
    {
        /// <summary>The time of the next run; null if the catalogue is complete.</summary>
        public DateTimeOffset? DueAt { get; init; }
    }
}
