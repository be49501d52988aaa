using Microsoft.Extensions.Configuration;

namespace Broadsheet.Hosting.Disk;

/// <summary>
/// The folder in which a process keeps its files, configured as <c>Data</c>; by default <c>data</c> below the working
/// folder. Only one process may use it at a time. The first access locks it until the process ends, however it ends.
/// With <c>DataShared=true</c> several processes may have the same folder, such as the volume of a scaled container.
/// The first one takes the folder itself, the others take a subfolder each.
/// </summary>
public sealed class DataFolder : IDisposable
{
    // Time that a previous process gets to end.
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(50);
    private const int MaxParts = 1_000;

    private readonly TimeSpan timeout;
    private readonly bool isShared;
    private readonly Lock gate = new();
    private volatile FileStream? lockFile;
    private volatile string root;

    /// <summary>Describes the folder at <paramref name="root"/>. Nothing is created or locked yet.</summary>
    /// <param name="root">Absolute path.</param>
    /// <param name="timeout">Time to wait for a previous process to end; ten seconds if null.</param>
    /// <param name="isShared">Whether to take a free subfolder if another process uses the folder.</param>
    public DataFolder(string root, TimeSpan? timeout = null, bool isShared = false) =>
        (this.root, this.timeout, this.isShared) = (root, timeout ?? DefaultTimeout, isShared);

    /// <summary>Absolute path of the folder. In a shared folder it is final after the first access.</summary>
    public string Root => root;

    /// <summary>Reads the settings <c>Data</c> and <c>DataShared</c>.</summary>
    public static DataFolder FromConfiguration(IConfiguration configuration) =>
        new(
            Path.GetFullPath(configuration["Data"] is { Length: > 0 } path ? path : "data"),
            isShared: string.Equals(configuration["DataShared"], "true", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>
    /// Returns the path of a file in the folder. Locks the folder, and creates it if needed, accessible to its owner
    /// only.
    /// </summary>
    /// <exception cref="IOException">The folder cannot be created, or another process uses it.</exception>
    public string GetFilePath(string name)
    {
        EnsureLocked(timeout);
        return Path.Combine(root, name);
    }

    /// <summary>Whether a subfolder exists. It neither creates nor locks the data folder.</summary>
    public bool HasFolder(string name) => Directory.Exists(Path.Combine(root, name));

    /// <summary>Locks the folder without waiting. False if another process uses it.</summary>
    public bool TryLock()
    {
        try
        {
            EnsureLocked(TimeSpan.Zero);
            return true;
        }
        catch (IOException exception) when (exception.InnerException is IOException inner && IsLockedElsewhere(inner))
        {
            return false;
        }
    }

    /// <summary>Returns the path of a subfolder, which is created if needed.</summary>
    /// <exception cref="IOException">The folder cannot be created, or another process uses it.</exception>
    public string GetFolderPath(string name) => CreateFolder(GetFilePath(name));

    /// <summary>Creates a folder if needed, accessible to its owner only.</summary>
    public static string CreateFolder(string path)
    {
        if (System.IO.File.Exists(path))
            throw new IOException($"{path} is a file. Give a folder: --Data FOLDER.");
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(path);
        else
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        return path;
    }

    /// <summary>Unlocks the folder for the next process.</summary>
    public void Dispose()
    {
        lock (gate)
            lockFile?.Dispose();
    }

    private void EnsureLocked(TimeSpan wait)
    {
        if (lockFile is not null)
            return;
        lock (gate)
            lockFile ??= isShared ? LockFreePart() : AcquireLock(root, wait);
    }

    private FileStream LockFreePart()
    {
        for (var number = 1; ; number++)
        {
            var part = number == 1 ? root : Path.Combine(root, $"process-{number}");
            try
            {
                var file = AcquireLock(part, TimeSpan.Zero);
                root = part;
                return file;
            }
            catch (IOException exception)
                when (exception.InnerException is IOException inner && IsLockedElsewhere(inner) && number < MaxParts)
            {
                // The next part may be free.
            }
        }
    }

    // FileShare.None is an flock on Unix, which the system releases when a process ends. The file is never deleted,
    // because a second process could then lock a new file of the same name.
    private static FileStream AcquireLock(string folder, TimeSpan timeout)
    {
        var file = Path.Combine(CreateFolder(folder), "in-use");
        for (var waited = TimeSpan.Zero; ; waited += RetryInterval)
        {
            try
            {
                return new FileStream(file, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException exception) when (IsLockedElsewhere(exception) && waited < timeout)
            {
                Thread.Sleep(RetryInterval);
            }
            catch (IOException exception) when (IsLockedElsewhere(exception))
            {
                throw new IOException(
                    $"Another process uses the data folder {folder}. "
                        + "Stop it, or give this process another folder: --Data FOLDER.",
                    exception
                );
            }
        }
    }

    // EWOULDBLOCK of Linux and of macOS, ERROR_SHARING_VIOLATION of Windows.
    private static bool IsLockedElsewhere(IOException exception) =>
        exception.HResult is 11 or 35 or unchecked((int)0x80070020);
}
