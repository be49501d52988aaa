using Broadsheet.Hosting.Backup;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// Simple records by id, in SQLite or MongoDB. A write of one record is atomic, and on disk when it returns.
/// </summary>
public abstract class DocumentCollection<T>
    where T : class, IDocument
{
    /// <summary>The journal of its writes; null unless <see cref="DocumentSchema{T}.IsJournaled"/>.</summary>
    public WriteJournal? Journal { get; protected init; }

    public abstract Task<IReadOnlyList<T>> ListAsync(DocumentQuery query, CancellationToken cancellation);

    public abstract Task<long> CountAsync(DocumentQuery query, CancellationToken cancellation);

    /// <summary>Adds or changes a record without overwriting a concurrent change. Returns what is stored.</summary>
    /// <param name="id">Id of the record.</param>
    /// <param name="change">Gets the stored record or null, and returns it to write nothing. May run again.</param>
    /// <param name="cancellation">Cancels the write.</param>
    public abstract Task<T?> UpsertAsync(string id, Func<T?, T?> change, CancellationToken cancellation);

    /// <summary>Removes all records that meet the conditions, whatever the query's limit.</summary>
    public abstract Task RemoveAsync(DocumentQuery query, CancellationToken cancellation);

    public Task<IReadOnlyList<T>> ListAsync(CancellationToken cancellation) => ListAsync(new(), cancellation);

    public async Task<T?> FindAsync(string id, CancellationToken cancellation) =>
        (await ListAsync(SelectId(id), cancellation)).SingleOrDefault();

    /// <summary>Adds a record, or replaces the one with its id.</summary>
    public Task SetAsync(T record, CancellationToken cancellation) => UpsertAsync(record.Id, _ => record, cancellation);

    /// <summary>Changes a record as it is now. Returns the new state, or null if there is no such record.</summary>
    public Task<T?> ChangeAsync(string id, Func<T, T> change, CancellationToken cancellation) =>
        UpsertAsync(id, known => known is null ? null : change(known), cancellation);

    public Task RemoveAsync(string id, CancellationToken cancellation) => RemoveAsync(SelectId(id), cancellation);

    private static DocumentQuery SelectId(string id) => new((nameof(IDocument.Id), Comparison.Equal, id));
}
