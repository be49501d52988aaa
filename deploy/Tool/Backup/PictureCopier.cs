using System.Runtime.CompilerServices;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Tool.Backup;

/// <summary>Copies a site's pictures into a backup.</summary>
internal sealed class PictureCopier(SiteClient site, BackupFolder folder)
{
    private const int PicturesAtOnce = 8;

    /// <summary>Fetches pictures, some at a time, and returns their records in the same order.</summary>
    /// <param name="media">The site's records.</param>
    /// <param name="reused">A generation whose intact pictures are not fetched again; null to fetch all.</param>
    /// <param name="cancellation">Ends the copying.</param>
    public async IAsyncEnumerable<byte[]> CopyAsync(
        IAsyncEnumerable<byte[]> media,
        BackupManifest? reused,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var known = new Dictionary<string, PictureRecord>();
        await foreach (var picture in folder.ReadPicturesAsync(reused is null ? [] : [reused], [], cancellation))
            known[picture.Medium.Id] = picture;
        var pending = new Queue<Task<PictureRecord>>();
        await foreach (var line in media)
        {
            pending.Enqueue(SaveAsync(JsonSerializer.Deserialize<Medium>(line, JsonDefaults.Options)!));
            if (pending.Count >= PicturesAtOnce)
                yield return Serialize(await pending.Dequeue());
        }
        while (pending.TryDequeue(out var picture))
            yield return Serialize(await picture);

        async Task<PictureRecord> SaveAsync(Medium medium)
        {
            if (known.TryGetValue(medium.Id, out var there) && await folder.HasPictureAsync(there, cancellation))
                return there with { Medium = medium };
            using var response = await site.SendAsync(
                HttpMethod.Get,
                $"/api/backup/pictures/{medium.Id}",
                null,
                cancellation
            );
            var content = await response.Content.ReadAsByteArrayAsync(cancellation);
            return new PictureRecord(
                medium,
                content.Length,
                await folder.WritePictureAsync(medium.Id, content, cancellation)
            );
        }

        static byte[] Serialize(PictureRecord picture) =>
            JsonSerializer.SerializeToUtf8Bytes(picture, JsonDefaults.Options);
    }
}
