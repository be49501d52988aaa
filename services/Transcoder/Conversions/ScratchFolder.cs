using Broadsheet.Hosting.Disk;

namespace Broadsheet.Transcoder.Conversions;

/// <summary>The files of one conversion. An original may be confidential, so it is deleted after a crash too.</summary>
internal sealed class ScratchFolder : IDisposable
{
    private const string Name = "transcoder";

    // The databases of all-in-one are on the same disk.
    private const long MaxReserveBytes = 1L << 30;

    private readonly DirectoryInfo root;
    private readonly string path;
    private readonly long limitBytes;

    /// <param name="data">The data folder.</param>
    /// <param name="limitBytes">The limit for this conversion and a paused one together.</param>
    public ScratchFolder(DataFolder data, long limitBytes)
    {
        root = new(data.GetFolderPath(Name));
        path = root.CreateSubdirectory(Path.GetRandomFileName()).FullName;
        this.limitBytes = limitBytes;
    }

    /// <summary>Deletes the files of an earlier process. The data folder has only one process at a time.</summary>
    public static void Delete(DataFolder data)
    {
        if (Directory.Exists(data.GetFilePath(Name)))
            Directory.Delete(data.GetFilePath(Name), recursive: true);
    }

    public string GetPath(string name) => Path.Combine(path, name);

    /// <summary>Bytes that a further file may have.</summary>
    public long MeasureRoom()
    {
        var disk = new DriveInfo(path);
        var free = disk.AvailableFreeSpace - Math.Min(MaxReserveBytes, disk.TotalSize / 10);
        var used = root.EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length);
        return Math.Min(free, limitBytes - used);
    }

    public void Dispose() => Directory.Delete(path, recursive: true);
}
