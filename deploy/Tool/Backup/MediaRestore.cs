using Broadsheet.Contracts;

namespace Broadsheet.Tool.Backup;

/// <summary>Brings back lost media alone, so that staff, keys and drafts keep their present state.</summary>
internal static class MediaRestore
{
    private static readonly string[] RecordParts = [BackupPartNames.KilledPictures, "recordings", "recordingOriginals"];

    public static async Task RunAsync(
        SiteClient site,
        BackupFolder folder,
        BackupManifest manifest,
        CancellationToken cancellation
    )
    {
        var progress = new ProgressLine();
        foreach (var part in manifest.Parts.Where(part => RecordParts.Contains(part.Name)))
        {
            var outdated = await RecordId.FindOutdatedAsync(part.Name, folder.ReadLinesAsync(part, cancellation));
            await PartRestorer.SendAsync(site, folder, part, outdated, progress, cancellation);
        }
        await PartRestorer.SendPicturesAsync(site, folder, manifest, progress, cancellation);
        await RestoredErasures.RepeatAsync(site, progress, cancellation);
        progress.Clear();
    }
}
