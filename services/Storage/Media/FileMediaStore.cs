using System.Runtime.CompilerServices;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Stores pictures as files in <c>{first two digits}/{id}/</c>: <c>master</c>, <c>medium.json</c> and the renditions by
/// name. Files are written under a temporary name and then moved, so that they are always complete. A medium exists
/// once its <c>medium.json</c> exists.
/// </summary>
internal sealed class FileMediaStore(string folder) : ILocalMediaStore
{
    private const string MasterName = "master";
    private const string MediumName = "medium.json";
    private const string KilledName = "killed.json";

    public IAsyncEnumerable<Medium> ListAsync(CancellationToken cancellation) => ListAsync(FindAsync, cancellation);

    public IAsyncEnumerable<KilledPicture> ListKilledAsync(CancellationToken cancellation) =>
        ListAsync(FindKilledAsync, cancellation);

    private async IAsyncEnumerable<T> ListAsync<T>(
        Func<string, CancellationToken, Task<T?>> find,
        [EnumeratorCancellation] CancellationToken cancellation
    )
        where T : class
    {
        if (!Directory.Exists(folder))
            yield break;
        foreach (var group in Directory.EnumerateDirectories(folder).Order(StringComparer.Ordinal))
        foreach (var path in Directory.EnumerateDirectories(group).Order(StringComparer.Ordinal))
            if (await find(Path.GetFileName(path), cancellation) is { } found)
                yield return found;
    }

    public async Task<Medium?> FindAsync(string id, CancellationToken cancellation) =>
        await ReadFileAsync(id, MediumName, cancellation) is { } json
            ? JsonSerializer.Deserialize<Medium>(json, JsonDefaults.Options)
            : null;

    public Task<bool> IsCompleteAsync(string id, CancellationToken cancellation) =>
        Task.FromResult(HasContent(id, MediumName) && HasContent(id, MasterName));

    public async Task SaveAsync(Medium medium, byte[] master, CancellationToken cancellation)
    {
        if (await IsCompleteAsync(medium.Id, cancellation) || IsKilled(medium.Id))
            return;
        await WriteFileAsync(medium.Id, MasterName, master, cancellation);
        await WriteFileAsync(
            medium.Id,
            MediumName,
            JsonSerializer.SerializeToUtf8Bytes(medium, JsonDefaults.Options),
            cancellation
        );
        DeleteIfKilled(medium.Id);
    }

    public Task<byte[]?> FindMasterAsync(string id, CancellationToken cancellation) =>
        ReadFileAsync(id, MasterName, cancellation);

    public Task<byte[]?> FindRenditionAsync(string id, string name, CancellationToken cancellation) =>
        ReadFileAsync(id, name, cancellation);

    public async Task SaveRenditionAsync(string id, string name, byte[] content, CancellationToken cancellation)
    {
        if (IsKilled(id))
            return;
        await WriteFileAsync(id, name, content, cancellation);
        DeleteIfKilled(id);
    }

    public Task<IReadOnlyList<string>> ListRenditionsAsync(string id, CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<string>>([
            .. ListFiles(id).Where(name => Rendition.FindByName(name) is not null),
        ]);

    public async Task DeleteRenditionsAsync(string id, IReadOnlySet<string> kept, CancellationToken cancellation) =>
        DeleteFiles(id, (await ListRenditionsAsync(id, cancellation)).Except(kept));

    public Task DeleteAsync(string id, CancellationToken cancellation)
    {
        // The medium ends with its first file.
        DeleteFiles(id, [MediumName, MasterName, .. ListFiles(id)]);
        DeleteEmptyFolder(id);
        return Task.CompletedTask;
    }

    public Task DeleteMovedAsync(string id, CancellationToken cancellation)
    {
        // Also the temporary file of a kill stays.
        var others = ListFiles(id).Where(name => !name.StartsWith(KilledName, StringComparison.Ordinal));
        DeleteFiles(id, [MasterName, .. others.OrderBy(name => name == MediumName)]);
        DeleteEmptyFolder(id);
        return Task.CompletedTask;
    }

    private void DeleteEmptyFolder(string id)
    {
        try
        {
            Directory.Delete(GetPath(id, ""));
        }
        catch (IOException)
        {
            // It has the record of a kill or a new file, or another call was faster.
        }
    }

    public async Task KillAsync(KilledPicture killed, CancellationToken cancellation)
    {
        await WriteFileAsync(
            killed.Id,
            KilledName,
            JsonSerializer.SerializeToUtf8Bytes(killed, JsonDefaults.Options),
            cancellation
        );
        DeleteIfKilled(killed.Id);
    }

    public async Task<KilledPicture?> FindKilledAsync(string id, CancellationToken cancellation) =>
        await ReadFileAsync(id, KilledName, cancellation) is { } json
            ? JsonSerializer.Deserialize<KilledPicture>(json, JsonDefaults.Options)
            : null;

    private bool HasContent(string id, string name) => new FileInfo(GetPath(id, name)) is { Exists: true, Length: > 0 };

    private bool IsKilled(string id) => File.Exists(GetPath(id, KilledName));

    // Also after each write: the picture may have been killed meanwhile.
    private void DeleteIfKilled(string id)
    {
        if (IsKilled(id))
            DeleteFiles(id, ListFiles(id).Where(name => name != KilledName));
    }

    private List<string> ListFiles(string id)
    {
        try
        {
            return [.. Directory.EnumerateFiles(GetPath(id, "")).Select(path => Path.GetFileName(path))];
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
    }

    private void DeleteFiles(string id, IEnumerable<string> names)
    {
        try
        {
            foreach (var name in names)
                File.Delete(GetPath(id, name));
        }
        catch (DirectoryNotFoundException)
        {
            // The picture was never here, or has moved to S3.
        }
    }

    private string GetPath(string id, string name) => Path.Combine(folder, id[..2], id, name);

    private async Task<byte[]?> ReadFileAsync(string id, string name, CancellationToken cancellation)
    {
        try
        {
            return await File.ReadAllBytesAsync(GetPath(id, name), cancellation);
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    private async Task WriteFileAsync(string id, string name, byte[] content, CancellationToken cancellation)
    {
        var path = GetPath(id, name);
        var temporaryPath = $"{path}.{Guid.NewGuid():N}";
        for (var slices = 0; ; slices++)
            try
            {
                await using var file = CreateFile(temporaryPath);
                await file.WriteAsync(content, cancellation);
                file.Flush(flushToDisk: true);
                break;
            }
            catch (IOException exception) when (DiskFullException.IsReason(exception))
            {
                DeleteFiles(id, [Path.GetFileName(temporaryPath)]);
                var mayUseBallast = name == KilledName && slices < Ballast.MaxSlices;
                if (!mayUseBallast || !Ballast.TryRelease(Path.GetDirectoryName(folder)!))
                    throw;
            }
        try
        {
            File.Move(temporaryPath, path, overwrite: true);
        }
        catch (Exception exception)
            when (exception is FileNotFoundException or DirectoryNotFoundException
                && (IsKilled(id) || (name != MasterName && !File.Exists(GetPath(id, MasterName))))
            )
        {
            // A kill, an erasure or a move deleted the unfinished file too.
        }
    }

    private static FileStream CreateFile(string path)
    {
        for (var attempt = 1; ; attempt++)
            try
            {
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                return new FileStream(path, FileMode.CreateNew, FileAccess.Write, FileShare.None);
            }
            catch (DirectoryNotFoundException) when (attempt < 3)
            {
                // A move removed the empty folder just now.
            }
    }
}
