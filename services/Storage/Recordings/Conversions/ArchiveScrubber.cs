using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings.Containers;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>
/// Blanks the metadata of recordings that an earlier release stored, and passes them on to the Transcoder. Their video
/// and audio stay byte for byte, so their URLs keep working, even for a player in mid-file.
/// </summary>
internal sealed class ArchiveScrubber(
    RecordingCollections recordings,
    ChunkedFiles files,
    ConversionQueue queue,
    RecordingFollower follower,
    IBus bus,
    TimeProvider time
) : Job(new("recording-metadata", TimeSpan.FromMinutes(1)) { IsPolling = true })
{
    public override async Task RunAsync(CancellationToken stopping)
    {
        DocumentQuery<Conversion> waiting = new(Conversion.ByStage.Is(ConversionStage.Scrub));
        foreach (var id in (await recordings.Conversions.ListAsync(waiting, stopping)).Select(one => one.Id))
        {
            if (await recordings.Published.FindAsync(id, stopping) is { } stored)
                await ScrubAsync(stored, stopping);
            await follower.RequestAsync(id, stopping);
            await recordings.Conversions.ChangeAsync(
                id,
                known => known.Stage == ConversionStage.Scrub ? known with { Stage = ConversionStage.Main } : known,
                stopping
            );
            await queue.WakeTranscodersAsync(id);
        }
    }

    private async Task ScrubAsync(StoredRecording stored, CancellationToken stopping)
    {
        await using var file = files.Open(stored);
        if ((await Container.ReadAsync(stored.Id, file, stopping)).Value is not { Facts: var facts })
            return;
        await Container.ScrubAsync(facts, file, stopping);
        // The write also makes the next backup read the file again.
        var kept = await recordings.Published.ChangeAsync(
            stored.Id,
            known => known with { Facts = known.Facts with { Fault = facts.Fault } },
            stopping
        );
        // It was deleted meanwhile, and the blanked chunks were written after that.
        if (kept is null)
            await files.GetStore(stored.IsInS3).DeleteAsync(stored.File, stopping);
        await PictureKill.PurgeAsync(stored.Id, bus, time, stopping);
    }
}
