namespace Broadsheet.Hosting.Backup;

/// <summary>Lets a part that grows with the archive send only its changes.</summary>
/// <param name="Journal">The journal of the part's database.</param>
/// <param name="Read">Reads the records that exist among some ids.</param>
/// <param name="Count">Counts the records without reading them; null if the tool need not know.</param>
public sealed record BackupChanges<T>(
    WriteJournal Journal,
    Func<IReadOnlyList<string>, CancellationToken, IAsyncEnumerable<T>> Read,
    Func<CancellationToken, Task<long>>? Count = null
);
