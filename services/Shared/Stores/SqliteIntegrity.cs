using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Broadsheet.Stores;

/// <summary>Knows whether an open SQLite file is damaged, from failed statements and from reading all of it.</summary>
internal sealed class SqliteIntegrity(Func<SqliteConnection> open)
{
    private const int StepsBetweenLooks = 1_000;

    private readonly Lock gate = new();
    private volatile bool isChecking;
    private volatile bool mustYield;

    /// <summary>SQLite's words for the first damage that was found; null if there is none.</summary>
    public string? Damage { get; private set; }

    public bool IsChecking => isChecking;

    public void NoteFailure(Exception exception)
    {
        if (SqliteDamage.IsReason(exception))
            Damage ??= exception.Message;
    }

    /// <summary>Reads every page while others read and write. False if it was interrupted.</summary>
    public bool TryCheck(CancellationToken cancellation)
    {
        using var turn = gate.EnterScope();
        isChecking = true;
        try
        {
            using var connection = open();
            raw.sqlite3_progress_handler(connection.Handle, StepsBetweenLooks, _ => MustStop() ? 1 : 0, null);
            var result = connection.Query(row => row.GetString(0), "PRAGMA quick_check(1)")[0];
            if (MustStop())
                return false;
            if (result != "ok")
                Damage ??= result.ReplaceLineEndings(" ");
            return true;
        }
        catch (SqliteException exception) when (MustStop() || SqliteDamage.IsReason(exception))
        {
            NoteFailure(exception);
            return !MustStop();
        }
        finally
        {
            isChecking = false;
        }

        bool MustStop() => mustYield || cancellation.IsCancellationRequested;
    }

    /// <summary>Ends a check and holds off the next, because a reader keeps the log from being emptied.</summary>
    public Lock.Scope Interrupt()
    {
        mustYield = true;
        var turn = gate.EnterScope();
        mustYield = false;
        return turn;
    }
}
