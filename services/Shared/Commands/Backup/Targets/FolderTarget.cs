namespace Broadsheet.Commands.Backup.Targets;

/// <summary>A local or mounted folder, whose files only their owner can read.</summary>
internal sealed class FolderTarget(string path) : IBackupTarget
{
    public const string LockName = ".lock";

    public bool IsRemote => false;

    public string Locate(string name) => Path.Combine(path, name);

    public async Task<byte[]?> ReadAsync(string name, CancellationToken cancellation)
    {
        try
        {
            return await File.ReadAllBytesAsync(Locate(name), cancellation);
        }
        catch (IOException exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    public Task WriteAsync(string name, byte[] content, CancellationToken cancellation) =>
        PrivateFiles.WriteAsync(Locate(name), content, cancellation);

    public Task DeleteAsync(string name, CancellationToken cancellation)
    {
        File.Delete(Locate(name));
        return Task.CompletedTask;
    }

    public Task<List<TargetFile>> ListAsync(string folder, CancellationToken cancellation)
    {
        var directory = new DirectoryInfo(Locate(folder));
        var files = directory.Exists
            ? directory.EnumerateDirectories("??").Append(directory).SelectMany(found => found.EnumerateFiles())
            : [];
        return Task.FromResult(
            files
                .Select(file => new TargetFile(
                    Path.GetRelativePath(path, file.FullName).Replace(Path.DirectorySeparatorChar, '/'),
                    file.Length,
                    file.LastWriteTimeUtc
                ))
                .ToList()
        );
    }

    public Task<IAsyncDisposable> LockAsync(CancellationToken cancellation) =>
        Task.FromResult<IAsyncDisposable>(PrivateFiles.OpenExclusive(Locate(LockName)));

    /// <summary>Closes files and their folders to other users, and this folder if it has only known entries.</summary>
    public void RestrictAccess(IReadOnlyList<string> files, IEnumerable<string> knownEntries)
    {
        var folders = files.SelectMany(name => new[] { name[..name.IndexOf('/')], name[..name.LastIndexOf('/')] });
        PrivateFiles.Restrict(folders.Distinct().Concat(files).Select(Locate));
        var entries = Directory.EnumerateFileSystemEntries(path).Select(Path.GetFileName);
        if (!entries.Except(knownEntries.Append(LockName)).Any())
            PrivateFiles.Restrict([path]);
    }
}
