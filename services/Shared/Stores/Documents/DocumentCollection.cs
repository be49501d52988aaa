using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// Simple records by id, in SQLite or MongoDB. A write of one record is atomic, and on disk when it returns.
/// </summary>
public abstract class DocumentCollection<T>(DocumentSchema<T> schema)
    where T : class, IDocument
{
    private protected const int PageSize = 500;

    private static readonly DocumentField<T, string> Id = DocumentFields.GetId<T>();

    private readonly HashSet<string> indexed = [Id.Name, .. schema.AllIndexes.Select(index => index[0].Name)];
    private long writes;

    public DocumentSchema<T> Schema => schema;

    /// <summary>The journal of its writes; null unless <see cref="DocumentSchema{T}.IsJournaled"/>.</summary>
    public WriteJournal? Journal { get; protected init; }

    /// <summary>Grows with each write of this process, so that a job can tell whether it has to count again.</summary>
    public long Writes => Interlocked.Read(ref writes);

    public async Task<T?> FindAsync(string id, CancellationToken cancellation) =>
        (await SelectAsync(new(Id.Is(id)), cancellation)).SingleOrDefault();

    public async Task<IReadOnlyList<T>> ListAsync(DocumentQuery<T> query, CancellationToken cancellation)
    {
        await PrepareAsync(query, cancellation);
        return await SelectAsync(query, cancellation);
    }

    public async Task<long> CountAsync(DocumentQuery<T> query, CancellationToken cancellation)
    {
        await PrepareAsync(query, cancellation);
        return await SelectCountAsync(query, cancellation);
    }

    /// <summary>Counts the matching records for each of some values of a field, in one operation.</summary>
    /// <returns>The counts by value. A value without records is left out.</returns>
    public async Task<Dictionary<string, long>> CountByAsync<TText>(
        DocumentField<T, TText> field,
        IEnumerable<TText> values,
        params DocumentCondition<T>[] conditions
    )
        where TText : IEnumerable<char>?
    {
        var wanted = values.Distinct().ToList();
        if (wanted is [])
            return [];
        var query = new DocumentQuery<T>([field.In(wanted), .. conditions]);
        await PrepareAsync(query, CancellationToken.None);
        return await SelectCountsAsync(query, field);
    }

    /// <summary>The existing records among some ids, in one operation.</summary>
    public async Task<Dictionary<string, T>> FindAllAsync(IEnumerable<string> ids, CancellationToken cancellation)
    {
        var wanted = ids.Distinct().ToList();
        if (wanted is [])
            return [];
        return (await SelectAsync(new(Id.In(wanted)), cancellation)).ToDictionary(record => record.Id);
    }

    /// <summary>The records whose id begins with one of some prefixes, by id and in one operation.</summary>
    public Task<IReadOnlyList<T>> ListByPrefixAsync(IEnumerable<string> prefixes, CancellationToken cancellation) =>
        SelectAsync(
            new(new DocumentCondition<T>(Id.Name, Comparison.BeginsWith, prefixes.ToArray<object>())),
            cancellation
        );

    /// <summary>Whether the collection has a record.</summary>
    public async Task<bool> AnyAsync(CancellationToken cancellation) =>
        (await SelectAsync(new() { Limit = 1 }, cancellation)).Count > 0;

    /// <summary>Reads all records of a small collection, by id.</summary>
    public Task<IReadOnlyList<T>> ScanAsync(CancellationToken cancellation) => SelectAsync(new(), cancellation);

    /// <summary>Reads all records by id, with one page in memory at a time.</summary>
    public IAsyncEnumerable<T> ScanPagesAsync(CancellationToken cancellation) =>
        BackupPaging.ReadPagesAsync<T>(
            last => SelectAsync(new(Id.GreaterThan(last?.Id ?? "")) { Limit = PageSize }, cancellation),
            cancellation
        );

    /// <summary>
    /// Limits a search for parts of words to the few records that may have them. The query must still test the words.
    /// If all are short or common it becomes a scan, which soon has enough results.
    /// </summary>
    public async Task<DocumentQuery<T>> NarrowAsync(
        DocumentQuery<T> query,
        SubstringIndex<T> index,
        IEnumerable<string> words,
        CancellationToken cancellation
    )
    {
        var probes = SubstringIndex<T>.ListProbes(words).ToList();
        // A search does not wait until a new index is full.
        if (probes.Count == 0 || await FillPageAsync(index, cancellation) == PageSize)
            return query with { IsScan = true };

        foreach (var probe in probes)
        {
            var ids = await SelectIdsAsync(index, probe, probe + "\U0010FFFF", cancellation);
            if (ids.Count < PageSize)
                return query.And(Id.In(ids));
        }
        return query with { IsScan = true };
    }

    /// <summary>Adds or changes a record without overwriting a concurrent change. Returns what is stored.</summary>
    /// <param name="id">Id of the record.</param>
    /// <param name="change">Gets the stored record or null, and returns it to write nothing. May run again.</param>
    /// <param name="cancellation">Cancels the write.</param>
    public async Task<T?> UpsertAsync(string id, Func<T?, T?> change, CancellationToken cancellation)
    {
        var stored = await WriteAsync(id, change, cancellation);
        Interlocked.Increment(ref writes);
        return stored;
    }

    /// <summary>Adds a record, or replaces the one with its id.</summary>
    public async Task SetAsync(T record, CancellationToken cancellation)
    {
        await ReplaceAsync(record, cancellation);
        Interlocked.Increment(ref writes);
    }

    /// <summary>Adds a record that is probably new. False if its id is taken; then nothing changes.</summary>
    public async Task<bool> TryAddAsync(T record, CancellationToken cancellation)
    {
        var isAdded = await InsertAsync(record, cancellation);
        Interlocked.Increment(ref writes);
        return isAdded;
    }

    /// <summary>Changes a record as it is now. Returns the new state, or null if there is no such record.</summary>
    public Task<T?> ChangeAsync(string id, Func<T, T> change, CancellationToken cancellation) =>
        UpsertAsync(id, known => known is null ? null : change(known), cancellation);

    /// <summary>Changes a record for an erasure. If it changes, it also loses the fields of newer releases.</summary>
    public Task<T?> RedactAsync(string id, Func<T, T> erase, CancellationToken cancellation) =>
        ChangeAsync(
            id,
            known =>
            {
                var rest = erase(known);
                return ReferenceEquals(rest, known) ? known : ExtensibleRecord.DropUnknownFields(rest);
            },
            cancellation
        );

    /// <summary>Removes all records that meet the conditions, whatever the query's limit.</summary>
    public async Task RemoveAsync(DocumentQuery<T> query, CancellationToken cancellation)
    {
        await PrepareAsync(query, cancellation);
        await DeleteAsync(query, cancellation);
        Interlocked.Increment(ref writes);
    }

    public Task RemoveAsync(DocumentCondition<T> condition, CancellationToken cancellation) =>
        RemoveAsync(new DocumentQuery<T>(condition), cancellation);

    public Task RemoveAsync(string id, CancellationToken cancellation) => RemoveAsync(Id.Is(id), cancellation);

    /// <summary>Indexes the records that were stored before a list index existed, or by a release without it.</summary>
    internal async Task FillAsync(ListIndex<T> index, CancellationToken cancellation)
    {
        while (await FillPageAsync(index, cancellation) > 0)
            cancellation.ThrowIfCancellationRequested();
    }

    private protected abstract Task<IReadOnlyList<T>> SelectAsync(
        DocumentQuery<T> query,
        CancellationToken cancellation
    );

    private protected abstract Task<long> SelectCountAsync(DocumentQuery<T> query, CancellationToken cancellation);

    private protected abstract Task<Dictionary<string, long>> SelectCountsAsync(
        DocumentQuery<T> query,
        DocumentField<T> field
    );

    /// <summary>Lists at most a page of the records that have an entry in a range.</summary>
    private protected abstract Task<List<string>> SelectIdsAsync(
        ListIndex<T> index,
        string first,
        string last,
        CancellationToken cancellation
    );

    private protected abstract Task<T?> WriteAsync(string id, Func<T?, T?> change, CancellationToken cancellation);

    // MongoDB overrides both writes, because the read would cost it a round trip.
    private protected virtual Task ReplaceAsync(T record, CancellationToken cancellation) =>
        WriteAsync(record.Id, _ => record, cancellation);

    private protected virtual async Task<bool> InsertAsync(T record, CancellationToken cancellation) =>
        ReferenceEquals(await WriteAsync(record.Id, known => known ?? record, cancellation), record);

    private protected abstract Task DeleteAsync(DocumentQuery<T> query, CancellationToken cancellation);

    /// <summary>Indexes at most a page of the records that an index lacks, and returns their number.</summary>
    private protected abstract Task<int> FillPageAsync(ListIndex<T> index, CancellationToken cancellation);

    private async Task PrepareAsync(DocumentQuery<T> query, CancellationToken cancellation)
    {
        if (!query.IsScan && !query.Conditions.Any(UsesIndex))
            throw new ArgumentException($"No index of {schema.Name} serves this query. Add one, or set IsScan.");

        foreach (var condition in query.Conditions.Where(condition => condition.Comparison == Comparison.Has))
            await FillAsync(schema.Lists.Single(index => index.Name == condition.Name), cancellation);
    }

    private bool UsesIndex(DocumentCondition<T> condition) =>
        condition.Comparison switch
        {
            Comparison.Has => true,
            Comparison.NotEqual or Comparison.Contains => false,
            _ => indexed.Contains(condition.Name),
        };
}
