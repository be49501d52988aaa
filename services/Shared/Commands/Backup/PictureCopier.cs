using System.Net;
using System.Net.Http.Json;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>Copies a site's pictures into a backup, and keeps those that the site has lost but still uses.</summary>
internal sealed class PictureCopier(SiteClient site, BackupFolder folder, Action<string> warn)
{
    private const int PicturesAtOnce = 8;
    private const int IdsAtOnce = 500;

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

        // The site no longer lists the rest. Left out, their files would expire with the earlier generations.
        var kept = 0;
        foreach (var id in await ListNeededAsync(known.Keys, cancellation))
            if (await folder.HasPictureAsync(known[id], cancellation))
            {
                kept++;
                yield return Serialize(known[id]);
            }
        if (kept > 0)
            warn(
                $"The site has lost {Output.Count(kept, "picture")} that it still uses. The backup keeps its copies. "
                    + "Bring them back with broadsheet restore and --only media."
            );

        async Task<PictureRecord> SaveAsync(Medium medium)
        {
            if (known.Remove(medium.Id, out var there) && await folder.HasPictureAsync(there, cancellation))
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

    /// <summary>Adds the kills that the site has lost with its pictures, since they must hold for ever.</summary>
    public async IAsyncEnumerable<byte[]> AddLostKillsAsync(
        IAsyncEnumerable<byte[]> kills,
        BackupManifest previous,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        const string Part = BackupPartNames.KilledPictures;
        var seen = new HashSet<string>();
        await foreach (var line in kills)
        {
            seen.Add(RecordId.Read(Part, line));
            yield return line;
        }
        await foreach (var line in folder.ReadLinesAsync(BackupFolder.ListSegments([previous], Part), [], cancellation))
        {
            var id = RecordId.Read(Part, line);
            if (seen.Add(id) && !await IsInArticleAsync(id, cancellation))
                yield return line;
        }
    }

    private async Task<HashSet<string>> ListNeededAsync(IReadOnlyCollection<string> ids, CancellationToken cancellation)
    {
        var needed = new HashSet<string>();
        foreach (var some in ids.Chunk(IdsAtOnce))
        {
            using var response = await site.Http.PostAsJsonAsync("/api/backup/pictures/used", some, cancellation);
            // A site of an earlier release cannot tell.
            if (response.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed)
                return [];
            response.EnsureSuccessStatusCode();
            needed.UnionWith((await response.Content.ReadFromJsonAsync<string[]>(cancellation))!);
        }
        // A draft may still name a picture that was killed.
        if (needed.Count > 0)
            await foreach (var line in BackupCommand.ReadLinesAsync(site, BackupPartNames.KilledPictures, cancellation))
                needed.Remove(RecordId.Read(BackupPartNames.KilledPictures, line));
        foreach (var id in ids)
            if (await IsInArticleAsync(id, cancellation))
                needed.Add(id);
        return needed;
    }

    private async Task<bool> IsInArticleAsync(string id, CancellationToken cancellation)
    {
        using var response = await site.Http.GetAsync($"/api/backup/pictures/{id}", cancellation);
        return response.StatusCode switch
        {
            HttpStatusCode.NotFound => false,
            // With 200 the site has the master, but has lost the facts by which it lists and serves it.
            HttpStatusCode.Conflict or HttpStatusCode.OK => true,
            _ => throw new CommandException(
                $"The site cannot tell whether it needs the picture {id} (status {(int)response.StatusCode}). "
                    + "The backup is unchanged. Run it again."
            ),
        };
    }
}
