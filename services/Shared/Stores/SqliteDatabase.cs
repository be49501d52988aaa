using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Concurrency;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Stores;

/// <summary>
/// A SQLite file with one writer and any number of readers. The write-ahead log keeps them from waiting for each other.
/// Writes that arrive while the disk is busy share the next commit. Reads are short and run on the caller's thread.
/// </summary>
public sealed partial class SqliteDatabase : IDisposable
{
    private const int MaxBatchSize = 256;
    private const int MaxReaders = 16;

    // In bytes, see TruncateLog.
    private const long MaxLogBytes = 32_000_000;

    private readonly string log;
    private readonly string connectionString;
    private readonly ReaderWriterLockSlim truncationLock = new(LockRecursionPolicy.SupportsRecursion);
    private readonly Lock writeLock = new();
    private readonly SqliteConnection writer;
    private readonly SqliteReserve reserve;
    private readonly ConcurrentBag<SqliteConnection> readers = [];
    private readonly RequestBatcher<Action<SqliteConnection>, Exception?> writes;
    private volatile bool disposed;

    /// <summary>
    /// Opens or creates the file and applies <paramref name="schema"/>, repeatable <c>CREATE … IF NOT EXISTS</c>
    /// statements.
    /// </summary>
    /// <param name="path">The file.</param>
    /// <param name="schema">Statements that create the tables.</param>
    /// <param name="upgrades">Statements that migrate a file of an earlier release, one text for each version of the
    /// schema after the first. Each runs once, in a transaction.</param>
    /// <param name="logger">Logs an upgrade, which may take minutes.</param>
    /// <exception cref="StartException">A newer release has written the file.</exception>
    public SqliteDatabase(string path, string schema, IReadOnlyList<string>? upgrades = null, ILogger? logger = null)
    {
        connectionString = new SqliteConnectionStringBuilder
        {
            DataSource = path,
            DefaultTimeout = 30,
            Pooling = false,
        }.ToString();
        log = path + "-wal";
        writer = Open();
        reserve = new(path, writer);
        Integrity = new(Open);
        writes = new((works, _) => Task.FromResult(Write(works)), MaxBatchSize);
        try
        {
            SetUp(path, schema, upgrades ?? [], logger);
        }
        catch
        {
            writer.Dispose();
            throw;
        }
    }

    internal SqliteIntegrity Integrity { get; }

    /// <summary>
    /// Opens a file whose data exists nowhere else. A damaged file is left as it is and refused with a sentence.
    /// </summary>
    /// <exception cref="StartException">The file is damaged.</exception>
    public static SqliteDatabase OpenPrimary(
        string path,
        string schema,
        IReadOnlyList<string>? upgrades = null,
        ILogger? logger = null
    )
    {
        try
        {
            return SqliteDamage.Check(new(path, schema, upgrades, logger), path);
        }
        catch (SqliteException exception) when (SqliteDamage.IsReason(exception))
        {
            throw new StartException(
                $"{path} is damaged ({exception.Message}), and its data exists nowhere else: "
                    + "move it away and restore it from a backup, "
                    + $"or try to rescue it with: sqlite3 {path} .recover. See docs/runbooks/lost-data.md.",
                exception
            );
        }
        catch (SqliteException exception)
        {
            throw new StartException(
                $"{path} cannot be opened ({exception.Message}): "
                    + "check that the disk has free space and that this user may write the file and its folder.",
                exception
            );
        }
    }

    /// <summary>
    /// Opens a file whose data can be rebuilt from elsewhere. A damaged file is renamed
    /// (<see cref="SqliteDamage.SetAside"/>) and replaced by an empty one.
    /// </summary>
    public static SqliteDatabase OpenDerived(string path, string schema, TimeProvider time, ILogger? logger)
    {
        try
        {
            return SqliteDamage.Check(new(path, schema), path);
        }
        catch (SqliteException exception) when (SqliteDamage.IsReason(exception))
        {
            SqliteDamage.SetAside(path, exception, time, logger);
            return new(path, schema);
        }
    }

    private void SetUp(string path, string schema, IReadOnlyList<string> upgrades, ILogger? logger)
    {
        // The first access creates the log and its index.
        reserve.Write(() => Execute(writer, "PRAGMA journal_mode = WAL"));
        // FULL makes each commit reach the disk before it returns, so that accepted articles survive a power cut; on
        // macOS only with fullfsync. The log is written back after 16 MB instead of 4, because a flood writes the same
        // pages many times.
        Execute(
            writer,
            "PRAGMA synchronous = FULL; PRAGMA fullfsync = ON; "
                + "PRAGMA cache_size = -48000; PRAGMA wal_autocheckpoint = 4000;"
        );
        // An erased article must leave no words in free pages, those of its earlier writes included.
        Execute(writer, "PRAGMA secure_delete = ON");
        // Limit of the page cache for all files and connections of the process. A flood writes to random places of the
        // indexes of ids, claims and lists. With 16 MB an article took a fifth more processor time.
        Execute(writer, "PRAGMA soft_heap_limit = 48000000");
        Upgrade(path, upgrades, logger);
        Define(schema);
    }

    // The header of the file has the number of its upgrades, in the field that SQLite calls the user version.
    private void Upgrade(string path, IReadOnlyList<string> upgrades, ILogger? logger)
    {
        var isNew = writer.Query(row => row.GetInt32(0), "SELECT count(*) FROM sqlite_schema") is [0];
        var form = isNew ? upgrades.Count : writer.Query(row => row.GetInt32(0), "PRAGMA user_version").Single();
        if (form > upgrades.Count)
            throw new StartException(
                $"{path} was written by a newer version of Broadsheet than this one ({ProductVersion.Current}): "
                    + "start that version again, or restore a backup into a new data folder."
            );
        if (logger is not null && form < upgrades.Count)
            Log.Upgrading(logger, Path.GetFileName(path), new FileInfo(path).Length / 1_000_000);
        for (; form < upgrades.Count; form++)
            Execute(writer, $"BEGIN IMMEDIATE; {upgrades[form]} PRAGMA user_version = {form + 1}; COMMIT");
        if (isNew)
            Execute(writer, $"PRAGMA user_version = {form}");
    }

    /// <summary>Applies repeatable <c>CREATE … IF NOT EXISTS</c> statements in one transaction.</summary>
    public void Define(string statement)
    {
        lock (writeLock)
        {
            // A new site has about a hundred of these, and none needs to wait for the disk. The next write takes them
            // there, and after a power cut before that, the next start repeats them.
            Execute(writer, "PRAGMA synchronous = NORMAL");
            try
            {
                Commit(() => Execute(writer, statement));
            }
            finally
            {
                Execute(writer, "PRAGMA synchronous = FULL");
            }
        }
    }

    internal bool HasTable(string name)
    {
        // A reader's connection would parse the whole schema again after each new table.
        lock (writeLock)
            return writer.Query(_ => true, "SELECT 1 FROM sqlite_schema WHERE name = $name", ("$name", name)).Count > 0;
    }

    /// <summary>
    /// Runs <paramref name="work"/> in a transaction, in order of submission, and rolls it back if it throws. It may
    /// share the transaction with other writes, and runs again if one of them fails. Returns when the data is on disk.
    /// </summary>
    public async Task<T> WriteAsync<T>(Func<SqliteConnection, T> work, CancellationToken cancellation = default)
    {
        var result = default(T);
        if (await writes.SubmitAsync(connection => result = work(connection), cancellation) is { } failure)
        {
            Integrity.NoteFailure(failure);
            ExceptionDispatchInfo.Throw(failure);
        }
        return result!;
    }

    /// <summary>
    /// Runs a read on the writer's connection, in order among the writes. That connection still has recent pages in
    /// memory, while each commit empties the caches of all others. Use it for reads that precede writes in a flood. It
    /// waits for the disk as a write does.
    /// </summary>
    public Task<T> ReadOnWriterAsync<T>(Func<SqliteConnection, T> work, CancellationToken cancellation = default) =>
        WriteAsync(work, cancellation);

    private IReadOnlyList<Exception?> Write(IReadOnlyList<Action<SqliteConnection>> works)
    {
        lock (writeLock)
            return WriteBatch(works);
    }

    private IReadOnlyList<Exception?> WriteBatch(IReadOnlyList<Action<SqliteConnection>> works)
    {
        ObjectDisposedException.ThrowIf(disposed, this);
        IReadOnlyList<Exception?> failures = new Exception?[works.Count];
        try
        {
            Commit(() =>
            {
                foreach (var work in works)
                    work(writer);
            });
        }
        catch (Exception exception) when (works.Count == 1)
        {
            failures = [exception];
        }
        catch (Exception)
        {
            // Runs each again with a savepoint. Savepoints cost as much as the work, so the first attempt has none.
            Commit(() => failures = [.. works.Select(Attempt)]);
        }
        LimitLog();
        return failures;

        Exception? Attempt(Action<SqliteConnection> work)
        {
            writer.Execute("SAVEPOINT one");
            try
            {
                work(writer);
                return null;
            }
            catch (Exception exception)
            {
                writer.Execute("ROLLBACK TO one");
                return exception;
            }
            finally
            {
                writer.Execute("RELEASE one");
            }
        }
    }

    private void Commit(Action work) =>
        reserve.Write(() =>
        {
            using var transaction = writer.BeginTransaction();
            work();
            transaction.Commit();
        });

    /// <summary>Writes the log back and empties it, so that it keeps nothing of deleted data.</summary>
    public void EmptyLog()
    {
        lock (writeLock)
            reserve.Write(TruncateLog);
    }

    private void LimitLog()
    {
        try
        {
            if (!Integrity.IsChecking && new FileInfo(log) is { Exists: true, Length: > MaxLogBytes })
                reserve.Attempt(TruncateLog);
        }
        catch (SqliteException exception) when (SqliteReserve.IsNeeded(exception))
        {
            // The writes are safe in the log, so their callers must not hear of a failure.
        }
    }

    // SQLite restarts the log only when nobody reads from it. In a flood somebody always does, so the log would grow
    // and slow down every read. So reads are held up for a moment from time to time.
    private void TruncateLog()
    {
        using var pause = Integrity.Interrupt();
        // Does most of the work while others still read.
        Execute(writer, "PRAGMA wal_checkpoint(PASSIVE)");
        truncationLock.EnterWriteLock();
        try
        {
            Execute(writer, "PRAGMA wal_checkpoint(TRUNCATE)");
        }
        finally
        {
            truncationLock.ExitWriteLock();
        }
    }

    /// <summary>Runs <paramref name="work"/> on a connection of its own. It sees committed data only.</summary>
    public T Read<T>(Func<SqliteConnection, T> work)
    {
        truncationLock.EnterReadLock();
        try
        {
            var connection = readers.TryTake(out var kept) ? kept : Open();
            try
            {
                return work(connection);
            }
            catch (SqliteException exception)
            {
                Integrity.NoteFailure(exception);
                throw;
            }
            finally
            {
                if (disposed || readers.Count >= MaxReaders)
                    connection.Dispose();
                else
                    readers.Add(connection);
            }
        }
        finally
        {
            truncationLock.ExitReadLock();
        }
    }

    private SqliteConnection Open()
    {
        ObjectDisposedException.ThrowIf(disposed, this);
        var connection = new StatementCachingConnection(connectionString);
        connection.Open();
        Execute(connection, "PRAGMA busy_timeout = 10000; PRAGMA foreign_keys = ON; PRAGMA temp_store = MEMORY;");
        return connection;
    }

    private static void Execute(SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    /// <summary>
    /// Closes the file after the current write and reads. Later calls throw.
    /// </summary>
    public void Dispose()
    {
        lock (writeLock)
        {
            disposed = true;
            writer.Dispose();
        }
        truncationLock.EnterWriteLock();
        try
        {
            while (readers.TryTake(out var reader))
                reader.Dispose();
        }
        finally
        {
            truncationLock.ExitWriteLock();
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Rewriting {File} ({Megabytes} MB) once for this release. "
                + "The site starts afterwards; the disk needs as much space again"
        )]
        public static partial void Upgrading(ILogger logger, string file, long megabytes);
    }
}
