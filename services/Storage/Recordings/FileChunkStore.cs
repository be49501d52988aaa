using System.Globalization;

namespace Broadsheet.Storage.Recordings;

/// <summary>Stores chunks as <c>{file}/{index}</c> in a folder.</summary>
internal sealed class FileChunkStore(string folder) : IChunkStore
{
    public async Task WriteAsync(string file, int index, byte[] content, CancellationToken cancellation)
    {
        Directory.CreateDirectory(Path.Combine(folder, file));
        var path = GetPath(file, index);
        var temporaryPath = $"{path}.{Guid.NewGuid():N}";
        await using (var stream = new FileStream(temporaryPath, FileMode.CreateNew, FileAccess.Write))
        {
            await stream.WriteAsync(content, cancellation);
            stream.Flush(flushToDisk: true);
        }
        File.Move(temporaryPath, path, overwrite: true);
    }

    public async Task<byte[]?> ReadAsync(string file, int index, CancellationToken cancellation)
    {
        try
        {
            return await File.ReadAllBytesAsync(GetPath(file, index), cancellation);
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    public Task<bool> HasChunksAsync(string file, int count, CancellationToken cancellation) =>
        Task.FromResult(Enumerable.Range(0, count).All(index => File.Exists(GetPath(file, index))));

    public Task DeleteAsync(string file, CancellationToken cancellation)
    {
        try
        {
            Directory.Delete(Path.Combine(folder, file), recursive: true);
        }
        catch (DirectoryNotFoundException)
        {
            // No chunk was written, or another request was faster.
        }
        return Task.CompletedTask;
    }

    private string GetPath(string file, int index) =>
        Path.Combine(folder, file, index.ToString("D5", CultureInfo.InvariantCulture));
}
