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
    public static bool IsReason(IOException exception) => IsReason(exception.HResult);

    /// <summary>Whether an error number of the system means a lack of space.</summary>
    public static bool IsReason(int errorNumber) => Codes.Contains(errorNumber);

    /// <summary>Whether another program's message has the system's words for a lack of space.</summary>
    public static bool IsMentioned(string text) =>
        text.Contains("No space left on device", StringComparison.OrdinalIgnoreCase)
        // The C libraries differ in the first word.
        || text.Contains("quota exceeded", StringComparison.OrdinalIgnoreCase);
}
