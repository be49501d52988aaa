namespace Broadsheet.Hosting.Disk;

/// <summary>
/// A file in the data folder that holds space for the day when another program fills the disk. It is released in small
/// slices, each just before the write that needs it, because a growing log would take anything more.
/// </summary>
public static class Ballast
{
    public const string FileName = "ballast";

    public const int SliceBytes = 128 * 1024;

    /// <summary>The most slices for one write, so that a large one cannot use up the file.</summary>
    public const int MaxSlices = 32;

    private static readonly Lock Gate = new();

    /// <summary>Gives the file its size, if it has another and the disk has that many bytes to spare.</summary>
    public static void Fill(string folder, long bytes, long spareBytes)
    {
        lock (Gate)
        {
            var file = new FileInfo(Path.Combine(folder, FileName));
            var missing = bytes - (file.Exists ? file.Length : 0);
            if (missing == 0 || missing > spareBytes)
                return;
            // Allocates the blocks without writing them.
            using var handle = File.OpenHandle(
                file.FullName,
                FileMode.Create,
                FileAccess.Write,
                preallocationSize: bytes
            );
            RandomAccess.SetLength(handle, bytes);
        }
    }

    /// <summary>Frees one slice. False if none is left.</summary>
    public static bool TryRelease(string folder)
    {
        lock (Gate)
        {
            var file = new FileInfo(Path.Combine(folder, FileName));
            if (!file.Exists || file.Length == 0)
                return false;
            using var handle = File.OpenHandle(file.FullName, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            RandomAccess.SetLength(handle, Math.Max(0, file.Length - SliceBytes));
            return true;
        }
    }

    /// <summary>Runs a small, repeatable write of a file, with space from the ballast if it needs that.</summary>
    public static void Write(string folder, Action write)
    {
        for (var slices = 0; ; slices++)
            try
            {
                write();
                return;
            }
            catch (IOException exception) when (DiskFullException.IsReason(exception))
            {
                if (slices == MaxSlices || !TryRelease(folder))
                    throw;
            }
    }
}
