using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>Keeps a restore from bringing back an article or a person that was erased after the backup.</summary>
internal static class RestoredErasures
{
    /// <summary>Each takes several queries and writes, and the gateway waits 30 seconds for a response.</summary>
    public const int PeopleAtOnce = 20;

    public static bool IsOfPeople(string part) => part.EndsWith(BackupPartNames.ErasedPeople, StringComparison.Ordinal);

    /// <summary>Before an earlier generation is restored, gives the site the tombstones of the newest one.</summary>
    public static async Task SendNewestAsync(
        SiteClient site,
        BackupFolder folder,
        IReadOnlyList<string> peopleParts,
        CancellationToken cancellation
    )
    {
        BackupManifest newest;
        try
        {
            newest = await folder.Generations.ReadAsync(null, cancellation);
        }
        catch (CommandException exception)
        {
            // Its damage may be the very reason for restoring an earlier one.
            Console.Error.WriteLine($"Later erasures are not applied: {exception.Message}");
            return;
        }
        var damaged = new List<string>();
        var segments = BackupFolder.ListSegments([newest], BackupPartNames.Erased);
        await foreach (var line in folder.ReadLinesAsync(segments, damaged, cancellation).Where(IsKilled))
        {
            using var content = new ByteArrayContent(line);
            await site.PostAsync($"/api/backup/{BackupPartNames.Erased}", content, cancellation);
        }
        foreach (var part in peopleParts)
        {
            var lines = folder.ReadLinesAsync(BackupFolder.ListSegments([newest], part), damaged, cancellation);
            await SendPeopleAsync(site, part, lines, new(), cancellation);
        }
        if (damaged.Count > 0)
            Console.Error.WriteLine("Some later erasures are not applied: the newest generation is damaged.");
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

    /// <summary>Sends the site its own erasures of people, which makes it apply them to the restored records.</summary>
    public static async Task RepeatPeopleAsync(
        SiteClient site,
        IReadOnlyList<string> parts,
        ProgressLine progress,
        CancellationToken cancellation
    )
    {
        foreach (var part in parts)
            await SendPeopleAsync(
                site,
                part,
                BackupCommand.ReadLinesAsync(site, part, cancellation),
                progress,
                cancellation
            );
    }

    private static async Task SendPeopleAsync(
        SiteClient site,
        string part,
        IAsyncEnumerable<byte[]> lines,
        ProgressLine progress,
        CancellationToken cancellation
    )
    {
        var count = 0;
        foreach (var some in (await lines.ToListAsync(cancellation)).Chunk(PeopleAtOnce))
        {
            using var content = new ByteArrayContent([.. some.SelectMany(line => line.Append((byte)'\n'))]);
            await site.PostAsync($"/api/backup/{part}", content, cancellation);
            count += some.Length;
            progress.Show($"{Output.Count(count, "erasure")} of people repeated");
        }
    }

    private static bool IsKilled(byte[] line) => JsonNode.Parse(line)!["killed"] is not null;
}
