namespace Broadsheet.Stores.Inventory;

/// <summary>A database or a folder whose data exists nowhere else, so that it must not silently begin anew.</summary>
/// <param name="Name">The name of the service that has the database, or that of the folder in the data folder.</param>
public sealed record PrimaryStore(string Name)
{
    /// <summary>Returns the SQLite file of a database; null for a folder.</summary>
    public Func<IServiceProvider, SqliteDatabase>? Open { get; init; }

    internal string FileName => Open is null ? Name : Name + ".db";
}
