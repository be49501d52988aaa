using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Stores;

/// <summary>Finds damaged SQLite files and sets them aside.</summary>
public static partial class SqliteDamage
{
    // In bytes. Checking that much takes up to two tenths of a second.
    private const long MaxCheckedBytes = 100_000_000;

    // https://www.sqlite.org/rescode.html
    private const int Corrupt = 11;
    private const int NotADatabase = 26;

    /// <summary>Whether an exception says that a file is damaged.</summary>
    public static bool IsReason(Exception exception) =>
        exception is SqliteException { SqliteErrorCode: Corrupt or NotADatabase };

    /// <summary>
    /// Looks for damage and returns the file. Checks small files only, because a large one would delay each start too
    /// long. <see cref="SqliteIntegrity"/> checks the others later.
    /// </summary>
    /// <exception cref="SqliteException">The file is damaged.</exception>
    public static SqliteDatabase Check(SqliteDatabase file, string path)
    {
        try
        {
            if (
                new FileInfo(path).Length <= MaxCheckedBytes
                && file.Read(connection => connection.Query(row => row.GetString(0), "PRAGMA quick_check(1)"))
                    is [var found, ..]
                && found != "ok"
            )
                throw new SqliteException(found.ReplaceLineEndings(" "), Corrupt);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Renames a damaged file and its log to <c>NAME.damaged-20260503-080000</c>, so that they can be examined. No
    /// connection may be open.
    /// </summary>
    public static void SetAside(string path, Exception reason, TimeProvider time, ILogger? logger)
    {
        var aside = $"{path}.damaged-{time.GetUtcNow():yyyyMMdd-HHmmss}";
        foreach (var ending in new[] { "", "-wal", "-shm" })
            if (File.Exists(path + ending))
                File.Move(path + ending, aside + ending, overwrite: true);
        if (logger is not null)
            Log.SetAside(logger, Path.GetFileName(path), reason.Message, Path.GetFileName(aside));
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "{File} is damaged ({Reason}). It is kept as {Aside} and rebuilt"
        )]
        public static partial void SetAside(ILogger logger, string file, string reason, string aside);
    }
}
