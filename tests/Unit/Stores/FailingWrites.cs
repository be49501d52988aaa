using System.Runtime.InteropServices;

namespace Broadsheet.Tests.Unit.Stores;

/// <summary>
/// Fails SQLite's writes in one folder with an error number of Linux. A real quota needs root and a prepared file
/// system, so this replaces the system call: https://www.sqlite.org/c3ref/vfs.html. One may exist at a time.
/// </summary>
internal sealed unsafe partial class FailingWrites : IDisposable
{
    // The place of xSetSystemCall in sqlite3_vfs of a 64-bit process.
    private const int SetSystemCallOffset = 144;

    private static volatile Rule? rule;

    public FailingWrites(string folder, int error, Func<bool> isFailing)
    {
        rule = new(folder, error, isFailing);
        Replace(&Write);
    }

    public void Dispose()
    {
        Replace(null);
        rule = null;
    }

    private static void Replace(delegate* unmanaged<int, nint, nuint, long, nint> write)
    {
        var vfs = FindVfs(0);
        var set = *(delegate* unmanaged<nint, byte*, void*, int>*)(vfs + SetSystemCallOffset);
        // A build uses one of the two.
        fixed (
            byte* narrow = "pwrite"u8,
                wide = "pwrite64"u8
        )
        {
            set(vfs, narrow, write);
            set(vfs, wide, write);
        }
    }

    [UnmanagedCallersOnly]
    private static nint Write(int file, nint buffer, nuint count, long offset)
    {
        var path = new FileInfo($"/proc/self/fd/{file}").LinkTarget ?? "";
        if (rule is not { } now || !path.StartsWith(now.Folder, StringComparison.Ordinal) || !now.IsFailing())
            return WriteAt(file, buffer, count, offset);
        Marshal.SetLastSystemError(now.Error);
        return -1;
    }

    [LibraryImport("e_sqlite3", EntryPoint = "sqlite3_vfs_find")]
    private static partial nint FindVfs(nint name);

    [LibraryImport("libc", EntryPoint = "pwrite")]
    private static partial nint WriteAt(int file, nint buffer, nuint count, long offset);

    private sealed record Rule(string Folder, int Error, Func<bool> IsFailing);
}
