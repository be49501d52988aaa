using System.Runtime.CompilerServices;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Backup;

/// <summary>
/// One kind of record in a backup, such as articles or sources. Each service registers the parts of its stores. The
/// records are JSON lines that do not depend on the database, so that a backup of SQLite can be restored into MongoDB.
/// </summary>
/// <param name="service">The service that has the store.</param>
/// <param name="name">Name of the part in the API and in backups.</param>
public abstract class BackupPart(string service, string name)
{
    /// <summary>Name of the service that has the store.</summary>
    public string Service => service;

    /// <summary>Name of the part in the API and in backups.</summary>
    public string Name => name;

    /// <summary>Removes the record with an id, if it is there. Null if a site never removes such records.</summary>
    public Func<string, CancellationToken, Task>? Remove { get; init; }

    /// <summary>Whether a site never loses such records, unless it loses its data.</summary>
    public bool IsPermanent { get; init; }

    /// <summary>Writes the records as JSON lines.</summary>
    /// <param name="output">Gets the lines.</param>
    /// <param name="cancellation">Ends the writing.</param>
    /// <param name="since">A mark, which may be empty, if the reader knows <see cref="BackupPartHeader"/>.</param>
    public abstract Task WriteLinesAsync(Stream output, CancellationToken cancellation, string? since = null);

    /// <summary>
    /// Restores records from JSON lines and returns how many. A restore can be repeated.
    /// </summary>
    public abstract Task<int> RestoreLinesAsync(Stream input, CancellationToken cancellation);
}

/// <summary>A part with records of one type.</summary>
/// <param name="service">The service that has the store.</param>
/// <param name="name">Name of the part.</param>
/// <param name="read">Reads all records, in an order in which old records keep their place.</param>
/// <param name="restore">Writes one record in place of an earlier state.</param>
/// <typeparam name="T">The record.</typeparam>
public sealed class BackupPart<T>(
    string service,
    string name,
    Func<CancellationToken, IAsyncEnumerable<T>> read,
    Func<T, CancellationToken, Task> restore
) : BackupPart(service, name)
    where T : class
{
    // Stores write concurrent changes in one transaction, so this many together are fast.
    private const int MaxConcurrency = 64;

    /// <summary>Null if the part is always read whole.</summary>
    public BackupChanges<T>? Changes { get; init; }

    /// <inheritdoc />
    public override async Task WriteLinesAsync(Stream output, CancellationToken cancellation, string? since = null)
    {
        IAsyncEnumerable<T>? changed = null;
        if (since is not null && Changes is var (journal, readSome, count))
        {
            // The new mark is first, so that the next backup has whatever is written from now on.
            var mark = await journal.RenewMarkAsync(since, cancellation);
            var pages = await journal.FindChangesAsync(Name, since, cancellation);
            changed = pages?.SelectMany(ids => readSome(ids, cancellation));
            var total = count is null ? (long?)null : await count(cancellation);
            await WriteLineAsync(new BackupPartHeader(mark, IsPartial: changed is not null, total));
        }
        await foreach (var record in (changed ?? read(cancellation)).WithCancellation(cancellation))
            await WriteLineAsync(record);

        async Task WriteLineAsync<TLine>(TLine line)
        {
            await JsonSerializer.SerializeAsync(output, line, JsonDefaults.Options, cancellation);
            await output.WriteAsync("\n"u8.ToArray(), cancellation);
        }
    }

    /// <inheritdoc />
    public override async Task<int> RestoreLinesAsync(Stream input, CancellationToken cancellation)
    {
        var count = 0;
        using var reader = new StreamReader(input);
        await Parallel.ForEachAsync(
            ReadRecordsAsync(reader, cancellation),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = cancellation },
            async (record, stopping) =>
            {
                await restore(record, stopping);
                Interlocked.Increment(ref count);
            }
        );
        return count;
    }

    private static async IAsyncEnumerable<T> ReadRecordsAsync(
        StreamReader reader,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        while (await reader.ReadLineAsync(cancellation) is { } line)
            if (line.Length > 0)
                yield return JsonSerializer.Deserialize<T>(line, JsonDefaults.Options)!;
    }
}
