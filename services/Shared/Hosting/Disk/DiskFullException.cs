namespace Broadsheet.Hosting.Disk;

/// <summary>Thrown when nothing more can be written because the disk is full.</summary>
public sealed class DiskFullException : IOException
{
    // ENOSPC and EDQUOT of Linux, EDQUOT of macOS, ERROR_HANDLE_DISK_FULL and ERROR_DISK_FULL of Windows.
    private static readonly int[] Codes = [28, 122, 69, unchecked((int)0x80070027), unchecked((int)0x80070070)];

    /// <summary>The disk of the data folder is full.</summary>
    public DiskFullException()
        : base("The disk of the data folder is full.") { }

    /// <summary>Whether the system has failed a write for lack of space.</summary>
    public static bool IsReason(IOException exception) => Codes.Contains(exception.HResult);
}
