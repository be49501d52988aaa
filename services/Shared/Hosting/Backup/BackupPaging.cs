using System.Runtime.CompilerServices;

namespace Broadsheet.Hosting.Backup;

/// <summary>Reads stores page by page, so that a backup needs little memory and blocks no writer.</summary>
public static class BackupPaging
{
    /// <summary>All records of a list that a store returns at once.</summary>
    public static async IAsyncEnumerable<T> ReadListAsync<T>(Func<Task<IReadOnlyList<T>>> list)
    {
        foreach (var record in await list())
            yield return record;
    }

    /// <summary>All records of a store that returns the page after a record.</summary>
    /// <param name="findAfter">Returns the page after a record; null for the first page.</param>
    /// <param name="cancellation">Ends the reading.</param>
    public static async IAsyncEnumerable<T> ReadPagesAsync<T>(
        Func<T?, Task<IReadOnlyList<T>>> findAfter,
        [EnumeratorCancellation] CancellationToken cancellation = default
    )
        where T : class
    {
        for (T? last = null; await findAfter(last) is { Count: > 0 } page; last = page[^1])
            foreach (var record in page)
            {
                cancellation.ThrowIfCancellationRequested();
                yield return record;
            }
    }
}
