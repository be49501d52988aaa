using System.Reflection;
using Broadsheet.Stores;

namespace Broadsheet.Tests.Stores;

/// <summary>Counts the work of SQLite's queries.</summary>
internal static class SqliteWork
{
    /// <summary>
    /// The steps of SQLite's virtual machine during an action. It must read one query at a time and on this thread, so
    /// that it gets the same pooled connection.
    /// </summary>
    public static int CountSteps(SqliteDatabase database, Func<Task> action)
    {
        var (steps, handle) = (0, database.Read(connection => connection.Handle));
        SQLitePCL.raw.sqlite3_progress_handler(handle, 1, _ => ++steps < 0 ? 1 : 0, null);
        try
        {
            if (!action().IsCompletedSuccessfully || steps == 0)
                throw new InvalidOperationException("The action failed, or it did not read on the counted connection.");
            return steps;
        }
        finally
        {
            SQLitePCL.raw.sqlite3_progress_handler(handle, 0, null, null);
        }
    }

    /// <summary>The private field of a type in an object, such as the file of a store.</summary>
    public static T GetField<T>(object owner) =>
        (T)
            owner
                .GetType()
                .GetFields(BindingFlags.Instance | BindingFlags.NonPublic)
                .Single(field => field.FieldType == typeof(T))
                .GetValue(owner)!;
}
