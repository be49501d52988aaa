using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Publication;

/// <summary>
/// Stores the site records and announces their changes. A deleted record stays as a tombstone, so that replicas learn
/// of it and an import does not bring it back.
/// </summary>
internal sealed partial class SiteRecordStore(
    DocumentCollection<SiteRecordRow> rows,
    SiteRecordUpdater replica,
    IBus bus,
    BusConnectionMonitor connection,
    TimeProvider time,
    ILogger<SiteRecordStore> logger
)
{
    /// <summary>The longest value, in characters of JSON. Files have a limit of their own.</summary>
    public const int MaxLength = 4_000_000;

    private const int BatchSize = 200;
    private static readonly TimeSpan AnnouncementTimeout = TimeSpan.FromSeconds(2);

    // Covers writes that were under way during a poll, and clocks that differ between Ingestion's processes.
    private static readonly long PollOverlap = (long)TimeSpan.FromMinutes(2).TotalMicroseconds;

    private readonly Lock gate = new();
    private long lastStamp;

    /// <summary>Finds a record; null if there is none, or if it was deleted.</summary>
    public async Task<SiteRecord?> FindAsync(string kind, string key, CancellationToken cancellation) =>
        await rows.FindAsync(SiteRecord.CreateId(kind, key), cancellation) is { Value: not null } row
            ? row.ToRecord()
            : null;

    /// <summary>Whether a key has a record, or had one that was deleted.</summary>
    public async Task<bool> WasUsedAsync(string kind, string key, CancellationToken cancellation) =>
        await rows.FindAsync(SiteRecord.CreateId(kind, key), cancellation) is not null;

    /// <summary>Lists the records of a kind by their keys, after one key. Deleted ones are left out.</summary>
    public async Task<IReadOnlyList<SiteRecord>> ListAsync(
        string kind,
        string afterKey,
        int limit,
        CancellationToken cancellation
    )
    {
        // 0 is the character after the slash.
        DocumentQuery<SiteRecordRow> query = new(
            SiteRecordRow.ById.GreaterThan(SiteRecord.CreateId(kind, afterKey)),
            SiteRecordRow.ById.LessThan(kind + "0"),
            SiteRecordRow.ByValue.IsNot(null)
        )
        {
            Limit = limit,
        };
        return [.. (await rows.ListAsync(query, cancellation)).Select(row => row.ToRecord())];
    }

    /// <summary>The records of a kind whose JSON has a text. It reads all of that kind.</summary>
    public async Task<List<SiteRecord>> SearchAsync(string kind, string text, CancellationToken cancellation)
    {
        var found = await rows.ListAsync(
            new(SiteRecordRow.ByKind.Is(kind), SiteRecordRow.ByValue.Contains(text)),
            cancellation
        );
        return [.. found.Select(row => row.ToRecord())];
    }

    /// <summary>Changes a record atomically. This process shows the change when the call returns.</summary>
    /// <param name="kind">One of <see cref="SiteRecordKinds"/>.</param>
    /// <param name="key">The record's key; not empty.</param>
    /// <param name="change">
    /// Gets the value or null. Returns the new value, null to delete, or its argument to write nothing. May run again.
    /// </param>
    /// <param name="version">The version that the record must have: 0 if it must not exist, null for any.</param>
    /// <param name="cancellation">Cancels the write.</param>
    /// <returns>The record as it is now, or a problem with the status 412 or 413.</returns>
    public async Task<Result<SiteRecord>> ChangeAsync<T>(
        string kind,
        string key,
        Func<T?, T?> change,
        int? version,
        CancellationToken cancellation
    )
        where T : class
    {
        Problem? problem = null;
        SiteRecordRow? written = null;
        var stored = await rows.UpsertAsync(SiteRecord.CreateId(kind, key), Change, cancellation);
        if (problem is not null)
            return problem;
        if (written is not null)
            await AnnounceAsync([written.ToRecord()]);
        return stored?.ToRecord() ?? new() { Kind = kind, Key = key };

        SiteRecordRow? Change(SiteRecordRow? known)
        {
            (problem, written) = (null, null);
            var value = known?.ToRecord().Read<T>();
            if (version is not null && version != (value is null ? 0 : known!.Version))
                problem = new($"Somebody else has changed this {kind}. Read it again, then repeat the change.", 412);
            else if (change(value) is var next && !ReferenceEquals(next, value))
            {
                var row = CreateRow(kind, key, next, known);
                if (row.Value?.Length > MaxLength && kind != SiteRecordKinds.File)
                    problem = new Problem($"This {kind} is larger than 4 MB. Make it smaller.", 413).WithCode(
                        "tooLarge",
                        ("megabytes", 4)
                    );
                else
                    written = row;
            }
            return written ?? known;
        }
    }

    /// <summary>Changes a record whatever its version, for a change that cannot make it too large.</summary>
    public async Task UpdateAsync<T>(string kind, string key, Func<T?, T?> change, CancellationToken cancellation)
        where T : class
    {
        if (await ChangeAsync(kind, key, change, version: null, cancellation) is { Problem: { } problem })
            throw new InvalidOperationException(problem.Detail);
    }

    /// <summary>Adds the values whose keys were never used, and returns their number.</summary>
    public async Task<int> AddMissingAsync<T>(
        string kind,
        IReadOnlyDictionary<string, T> values,
        CancellationToken cancellation
    )
        where T : class
    {
        var count = 0;
        foreach (var batch in values.Chunk(BatchSize))
        {
            var added = (await Task.WhenAll(batch.Select(AddAsync))).OfType<SiteRecord>().ToList();
            await AnnounceAsync(added);
            count += added.Count;
        }
        return count;

        async Task<SiteRecord?> AddAsync(KeyValuePair<string, T> entry)
        {
            var row = CreateRow(kind, entry.Key, entry.Value, null);
            if (row.Value?.Length > MaxLength)
                throw new ArgumentException($"The {kind} {entry.Key} is larger than 4 MB.", nameof(values));
            return ReferenceEquals(await rows.UpsertAsync(row.Id, known => known ?? row, cancellation), row)
                ? row.ToRecord()
                : null;
        }
    }

    /// <summary>Writes a record of a backup with a new stamp, unless it is stored already.</summary>
    public async Task RestoreAsync(SiteRecordRow row, CancellationToken cancellation)
    {
        var stored = await rows.UpsertAsync(
            row.Id,
            known => known is not null && known with { Stamp = row.Stamp } == row ? known : Restamp(row, known),
            cancellation
        );
        await AnnounceAsync([stored!.ToRecord()]);
    }

    /// <summary>Reads a page of the records from a stamp on, for a replica.</summary>
    public async Task<SiteRecordPage> ReadPageAsync(long from, bool withRedirects, CancellationToken cancellation)
    {
        var now = GetMicroseconds();
        DocumentCondition<SiteRecordRow> recent = SiteRecordRow.ByStamp.AtLeast(from);
        DocumentQuery<SiteRecordRow> query = withRedirects
            ? new(recent, SiteRecordRow.ByKind.IsNot(SiteRecordKinds.File))
            : new(recent, SiteRecordRow.ByKind.In(SiteRecords.KindsInMemory));
        var page = await rows.ListAsync(
            query with
            {
                OrderBy = SiteRecordRow.ByStamp,
                Limit = BatchSize,
            },
            cancellation
        );
        var hasMore = page.Count == BatchSize;
        return new([.. page.Select(row => row.ToRecord())], hasMore ? page[^1].Stamp : now - PollOverlap, hasMore)
        {
            SharesMirrors = true,
        };
    }

    private SiteRecordRow CreateRow<T>(string kind, string key, T? value, SiteRecordRow? known)
        where T : class =>
        Restamp(
            new()
            {
                Id = SiteRecord.CreateId(kind, key),
                Kind = kind,
                Version = (known?.Version ?? 0) + 1,
                Value = value is null ? null : NewerFields.Serialize(known?.Value, value),
                ChangedAt = time.Now(),
            },
            known
        );

    private SiteRecordRow Restamp(SiteRecordRow row, SiteRecordRow? known)
    {
        lock (gate)
        {
            lastStamp = Math.Max(lastStamp + 1, GetMicroseconds());
            return NewerFields.Keep(known, row) with { Stamp = Math.Max(lastStamp, (known?.Stamp ?? 0) + 1) };
        }
    }

    private long GetMicroseconds() => (time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks / 10;

    // The change is stored, so a failure here is no error for the caller: the replicas poll.
    private async Task AnnounceAsync(List<SiteRecord> records)
    {
        records = records.FindAll(record => record.Kind != SiteRecordKinds.File || record.Json is null);
        await replica.ShowAsync(records);
        if (records.Count == 0 || !connection.IsConnected)
            return;
        try
        {
            using var timeout = new CancellationTokenSource(AnnouncementTimeout, time);
            await bus.PublishCancellableAsync(
                new SiteRecordsChanged { Records = records, ChangedAt = time.Now() },
                timeout.Token
            );
        }
        catch (Exception exception)
        {
            Log.NotAnnounced(logger, records.Count, exception);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not announce {Count} changed site records; they show within a minute"
        )]
        public static partial void NotAnnounced(ILogger logger, int count, Exception exception);
    }
}
