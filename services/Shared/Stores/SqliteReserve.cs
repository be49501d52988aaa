using System.Runtime.InteropServices;
using Broadsheet.Hosting.Disk;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Stores;

/// <summary>
/// Finds room for a write to a SQLite file on a full disk. Whether the write deserves it was decided when it was
/// admitted, by its <see cref="WritePriority"/>.
/// </summary>
internal sealed class SqliteReserve(string path, SqliteConnection writer)
{
    // https://www.sqlite.org/rescode.html
    private const int IoError = 10;
    private const int Full = 13;
    private const int CannotGrowSharedMemory = 4874;

    public static bool IsNeeded(SqliteException exception) =>
        exception.SqliteErrorCode == Full || exception.SqliteExtendedErrorCode == CannotGrowSharedMemory;

    /// <summary>Runs a repeatable write. The caller keeps all other writers out.</summary>
    public void Write(Action write)
    {
        for (var attempt = 0; ; attempt++)
            try
            {
                Attempt(write);
                return;
            }
            catch (SqliteException exception) when (IsNeeded(exception))
            {
                // The first repetition costs no ballast, so that routine writes can go on for days.
                if (attempt > Ballast.MaxSlices || (attempt > 0 && !TryTakeSlice()))
                    throw;
                RewindLog();
            }
    }

    /// <summary>Runs a write once. A quota that is used up fails it like a full disk.</summary>
    public void Attempt(Action write)
    {
        try
        {
            write();
        }
        // SQLite knows only ENOSPC as a full disk, and takes EDQUOT for a fault of the device.
        catch (SqliteException exception)
            when (exception.SqliteErrorCode == IoError && DiskFullException.IsReason(GetSystemError(writer.Handle!)))
        {
            throw new SqliteException("The database or disk is full, or its quota is used up.", Full);
        }
    }

    [DllImport("e_sqlite3", EntryPoint = "sqlite3_system_errno")]
    private static extern int GetSystemError(SafeHandle connection);

    // Half of the slice goes to the log at once, where no other program can take it. SQLite ignores zeros behind the
    // last valid frame, and overwrites them: https://www.sqlite.org/fileformat2.html#walformat. It has no POSIX lock on
    // the log, which closing this handle would drop.
    private bool TryTakeSlice()
    {
        if (!Ballast.TryRelease(Path.GetDirectoryName(path)!))
            return false;
        try
        {
            using var log = File.OpenHandle(path + "-wal", FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            RandomAccess.Write(log, new byte[Ballast.SliceBytes / 2], RandomAccess.GetLength(log));
        }
        catch (IOException)
        {
            // There is no log yet, or another program was faster. The next attempt tells.
        }
        return true;
    }

    // Once the log is written back, SQLite uses its space again from the start.
    private void RewindLog()
    {
        try
        {
            using var command = writer.CreateCommand();
            command.CommandText = "PRAGMA wal_checkpoint(PASSIVE)";
            Attempt(() => command.ExecuteNonQuery());
        }
        catch (SqliteException exception) when (IsNeeded(exception))
        {
            // The database must grow first, with the other half of each slice.
        }
    }
}
