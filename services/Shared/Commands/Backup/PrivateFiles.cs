namespace Broadsheet.Commands.Backup;

/// <summary>Writes files and folders that only their owner can read. On Windows they inherit their rights.</summary>
internal static class PrivateFiles
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Opens a file for writing, and keeps other processes from opening it.</summary>
    public static FileStream OpenExclusive(string file)
    {
        CreateFolder(Path.GetDirectoryName(Path.GetFullPath(file))!);
        var options = new FileStreamOptions
        {
            Mode = FileMode.OpenOrCreate,
            Access = FileAccess.Write,
            Share = FileShare.None,
        };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = ReadWrite;
        return new FileStream(file, options);
    }

    /// <summary>Writes a file. It gets its name only when all of it is on the disk.</summary>
    public static async Task WriteAsync(string file, byte[] content, CancellationToken cancellation)
    {
        var temporary = file + ".part";
        await using (var stream = OpenExclusive(temporary))
        {
            stream.SetLength(0);
            await stream.WriteAsync(content, cancellation);
            stream.Flush(flushToDisk: true);
        }
        File.Move(temporary, file, overwrite: true);
    }

    /// <summary>Takes all rights from other users, or warns if the file system does not allow that.</summary>
    public static void Restrict(IEnumerable<string> paths)
    {
        if (OperatingSystem.IsWindows())
            return;
        try
        {
            foreach (var path in paths)
                File.SetUnixFileMode(path, Directory.Exists(path) ? ReadWrite | UnixFileMode.UserExecute : ReadWrite);
        }
        catch (Exception exception) when (exception is UnauthorizedAccessException or IOException)
        {
            Console.Error.WriteLine($"Could not set owner-only permissions: {exception.Message}");
        }
    }

    /// <summary>Creates each missing folder of a full path, since .NET gives the mode only to the last one.</summary>
    public static void CreateFolder(string? path)
    {
        if (path is null || Directory.Exists(path))
            return;
        CreateFolder(Path.GetDirectoryName(path));
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(path);
        else
            Directory.CreateDirectory(path, ReadWrite | UnixFileMode.UserExecute);
    }
}
