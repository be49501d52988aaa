using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Tool.Backup;

/// <summary>Keeps a restore from bringing back a killed article that was erased after the backup was made.</summary>
internal static class RestoredErasures
{
    /// <summary>Before an earlier generation is restored, gives the site the tombstones of the newest one.</summary>
    public static async Task SendNewestAsync(SiteClient site, BackupFolder folder, CancellationToken cancellation)
    {
        BackupManifest newest;
        try
        {
            newest = await folder.Generations.ReadAsync(null, cancellation);
        }
        catch (CommandException exception)
        {
            // Its damage may be the very reason for restoring an earlier one.
            await Console.Error.WriteLineAsync($"Later erasures are not applied: {exception.Message}");
            return;
        }
        var damaged = new List<string>();
        var segments = BackupFolder.ListSegments([newest], BackupPartNames.Erased);
        await foreach (var line in folder.ReadLinesAsync(segments, damaged, cancellation).Where(IsKilled))
        {
            using var content = new ByteArrayContent(line);
            await site.PostAsync($"/api/backup/{BackupPartNames.Erased}", content, cancellation);
        }
        if (damaged.Count > 0)
            await Console.Error.WriteLineAsync(
                "Some later erasures are not applied: the newest generation is damaged."
            );
    }

    /// <summary>Erases again, for the drafts, pictures and other records that the restore has brought.</summary>
    public static async Task RepeatAsync(SiteClient site, ProgressLine progress, CancellationToken cancellation)
    {
        var erased = await BackupCommand
            .ReadLinesAsync(site, BackupPartNames.Erased, cancellation)
            .Where(IsKilled)
            .ToListAsync(cancellation);
        foreach (var (index, line) in erased.Index())
        {
            await EraseCommand.EraseAsync(site, RecordId.Read(BackupPartNames.Erased, line), cancellation);
            progress.Show($"{Output.Count(index + 1, "erasure")} repeated");
        }
    }

    private static bool IsKilled(byte[] line) => JsonNode.Parse(line)!["killed"] is not null;
}
