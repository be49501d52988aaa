using System.Globalization;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>Sends the records and pictures of a backup to a site, in several requests at once.</summary>
internal static class PartRestorer
{
    private const int RequestsAtOnce = 4;
    private const int MaxRequestLines = 1_000;
    private const int MaxRequestBytes = 2 * 1024 * 1024;

    public static async Task SendAsync(
        SiteClient site,
        BackupFolder folder,
        PartManifest part,
        HashSet<long> skippedLines,
        ProgressLine progress,
        CancellationToken cancellation,
        string? target = null
    )
    {
        var done = 0L;
        var maxLines = RestoredErasures.IsOfPeople(part.Name) ? RestoredErasures.PeopleAtOnce : MaxRequestLines;
        await Parallel.ForEachAsync(
            ChunkAsync(
                folder.ReadLinesAsync(part, cancellation).Where((_, line) => !skippedLines.Contains(line)),
                maxLines
            ),
            new ParallelOptions { MaxDegreeOfParallelism = RequestsAtOnce, CancellationToken = cancellation },
            async (chunk, stopping) =>
            {
                using var content = new ByteArrayContent(chunk.Content);
                await site.PostAsync($"/api/backup/{Uri.EscapeDataString(target ?? part.Name)}", content, stopping);
                var count = Interlocked.Add(ref done, chunk.Count);
                progress.Show(
                    string.Create(CultureInfo.InvariantCulture, $"{part.Name}: {count:N0} of {part.Count:N0}")
                );
            }
        );
    }

    private static async IAsyncEnumerable<(byte[] Content, int Count)> ChunkAsync(
        IAsyncEnumerable<byte[]> lines,
        int maxLines
    )
    {
        var content = new MemoryStream();
        var count = 0;
        await foreach (var line in lines)
        {
            if (count == maxLines || (count > 0 && content.Length + line.Length > MaxRequestBytes))
            {
                yield return (content.ToArray(), count);
                content = new MemoryStream();
                count = 0;
            }
            content.Write(line);
            content.WriteByte((byte)'\n');
            count++;
        }
        if (count > 0)
            yield return (content.ToArray(), count);
    }

    public static async Task SendPicturesAsync(
        SiteClient site,
        BackupFolder folder,
        BackupManifest manifest,
        ProgressLine progress,
        CancellationToken cancellation
    )
    {
        var done = 0;
        await Parallel.ForEachAsync(
            folder.ReadPicturesAsync([manifest], null, cancellation).DistinctBy(picture => picture.Medium.Id),
            new ParallelOptions { MaxDegreeOfParallelism = RequestsAtOnce, CancellationToken = cancellation },
            async (picture, stopping) =>
            {
                using var content = new ByteArrayContent(await folder.ReadPictureAsync(picture, stopping));
                var facts = JsonSerializer.Serialize(picture.Medium, JsonDefaults.Options);
                using var response = await site.SendAsync(
                    HttpMethod.Put,
                    $"/api/backup/pictures/{picture.Medium.Id}?medium={Uri.EscapeDataString(facts)}",
                    content,
                    stopping
                );
                progress.Show(
                    $"pictures: {Interlocked.Increment(ref done).ToString("N0", CultureInfo.InvariantCulture)}"
                );
            }
        );
    }
}
