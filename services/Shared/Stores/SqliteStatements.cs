using System.Text.Json;
using Broadsheet.Contracts;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Stores;

/// <summary>Short forms for the statements that stores run.</summary>
public static class SqliteStatements
{
    /// <summary>
    /// Runs a statement with named parameters: <c>connection.Execute("… $id", ("$id", id))</c>; null becomes
    /// <c>NULL</c>. Returns how many rows it changed.
    /// </summary>
    public static int Execute(
        this SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object? Value)> parameters
    )
    {
        var command = RentStatement(connection, sql, parameters);
        try
        {
            return command.ExecuteNonQuery();
        }
        finally
        {
            ReturnStatement(connection, sql, command);
        }
    }

    /// <summary>Runs a query and reads each row with <paramref name="row"/>.</summary>
    public static List<T> Query<T>(
        this SqliteConnection connection,
        Func<SqliteDataReader, T> row,
        string sql,
        params ReadOnlySpan<(string Name, object? Value)> parameters
    )
    {
        var command = RentStatement(connection, sql, parameters);
        try
        {
            using var reader = command.ExecuteReader();
            var rows = new List<T>();
            while (reader.Read())
                rows.Add(row(reader));
            return rows;
        }
        finally
        {
            ReturnStatement(connection, sql, command);
        }
    }

    /// <summary>
    /// Reads a JSON document from the bytes of a column. Write it as bytes too, with <c>CAST($json AS TEXT)</c>: a
    /// string would take twice the memory in between.
    /// </summary>
    public static T GetDocument<T>(this SqliteDataReader row, int column) =>
        JsonSerializer.Deserialize<T>(row.GetFieldValue<byte[]>(column), ExtensibleRecord.StoredJson)!;

    private static SqliteCommand RentStatement(
        SqliteConnection connection,
        string sql,
        ReadOnlySpan<(string Name, object? Value)> parameters
    )
    {
        var command = ((StatementCachingConnection)connection).RentStatement(sql);
        foreach (var (name, value) in parameters)
            // A cached statement already has its parameters.
            if (command.Parameters.IndexOf(name) is var known and >= 0)
                command.Parameters[known].Value = value ?? DBNull.Value;
            else
                command.Parameters.AddWithValue(name, value ?? DBNull.Value);
        return command;
    }

    private static void ReturnStatement(SqliteConnection connection, string sql, SqliteCommand command)
    {
        // The values may be whole articles, which would stay in memory.
        for (var at = 0; at < command.Parameters.Count; at++)
            command.Parameters[at].Value = null;
        ((StatementCachingConnection)connection).ReturnStatement(sql, command);
    }
}
