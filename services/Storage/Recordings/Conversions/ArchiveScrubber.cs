using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings.Containers;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>
/// Blanks the locations in recordings that an earlier release stored. It passes them on to the Transcoder, or holds
/// those that would lose anything else. Video and audio stay byte for byte, even for a player in mid-file.
/// </summary>
internal sealed class ArchiveScrubber(
    RecordingCollections recordings,
    ChunkedFiles files,
    OriginalStore originals,
    OriginalKill kills,
    ConversionQueue queue,
    RecordingFollower follower,
    IBus bus,
    TimeProvider time
) : Job(new("recording-metadata", TimeSpan.FromMinutes(1)) { IsPolling = true })
{
    public override async Task RunAsync(CancellationToken stopping)
    {
        DocumentQuery<Conversion> waiting = new(Conversion.ByStage.Is(ConversionStage.Scrub));
        foreach (var conversion in await recordings.Conversions.ListAsync(waiting, stopping))
        {
            var id = conversion.Id;
            var atRisk = await ScrubAsync(conversion, stopping);
            await follower.RequestAsync(id, stopping);
            // If the consent has come meanwhile, the next run scrubs the rest.
            await recordings.Conversions.ChangeAsync(
                id,
                known =>
                    known.Stage == ConversionStage.Scrub && known.AllowsLoss == conversion.AllowsLoss
                        ? known.EndScrub(atRisk)
                        : known,
                stopping
            );
            await originals.DeleteIfExpiredAsync(id, stopping);
            await queue.WakeTranscodersAsync(id);
        }
    }

    // Returns the parts that are still in the file, and that a conversion would take from readers.
    private async Task<List<Omission>> ScrubAsync(Conversion conversion, CancellationToken stopping)
    {
        var published = await recordings.FindPublishedAsync(conversion.Id, stopping);
        if (published is not { First: var stored } || published.Main.IsConverted())
            return [];
        await using var file = files.Open(stored);
        if ((await Container.ReadAsync(stored.Id, file, stopping)).Value is not { } read)
            return [];
        var plan = await originals.ScrubAsync(stored, conversion.AllowsLoss, stopping);
        // The write also makes the next backup read the file again.
        var kept = await recordings.Published.ChangeAsync(
            stored.Id,
            known => (known with { Facts = known.Facts with { Fault = read.Facts.Fault } }).AddOmissions(plan.Removed),
            stopping
        );
        // The recording or its original may have been deleted before the last chunk was written.
        if (kept is null || await kills.IsKilledAsync(stored.Id, stopping))
            await files.DeleteAsync(recordings.Retained, stored.Id, stopping);
        await files.ReleaseAsync(new(stored.File, stored.IsInS3, time.Now()));
        await PictureKill.PurgeAsync(stored.Id, bus, time, stopping);
        return plan.ListAtRisk(read);
    }
}
