using MongoDB.Driver;

namespace Broadsheet.Stores;

/// <summary>Short forms for what several stores do with their collections.</summary>
public static class MongoCollections
{
    /// <summary>
    /// Creates indexes in the background and retries until the database answers, so that a process may start first.
    /// Indexes only make queries faster; values that must be unique are an <c>_id</c>.
    /// </summary>
    public static IMongoCollection<T> WithIndexes<T>(
        this IMongoCollection<T> collection,
        params CreateIndexModel<T>[] indexes
    )
    {
        _ = Task.Run(async () =>
        {
            while (true)
            {
                try
                {
                    await collection.Indexes.CreateManyAsync(indexes);
                    return;
                }
                catch (Exception exception) when (exception is MongoException or TimeoutException)
                {
                    await Task.Delay(TimeSpan.FromSeconds(2));
                }
            }
        });
        return collection;
    }

    /// <summary>Inserts a document. Returns false if there is one with its id already.</summary>
    public static async Task<bool> TryInsertAsync<T>(
        this IMongoCollection<T> collection,
        T document,
        CancellationToken cancellation
    )
    {
        try
        {
            await collection.InsertOneAsync(document, cancellationToken: cancellation);
            return true;
        }
        catch (MongoWriteException exception) when (exception.WriteError?.Category == ServerErrorCategory.DuplicateKey)
        {
            return false;
        }
    }

    /// <summary>
    /// Inserts the documents that do not exist yet, in one write. This is much cheaper than upserts. Returns the
    /// indexes of the documents that existed; they are left unchanged.
    /// </summary>
    public static async Task<IReadOnlySet<int>> InsertNewAsync<T>(
        this IMongoCollection<T> collection,
        IEnumerable<T> documents,
        CancellationToken cancellation
    )
    {
        try
        {
            await collection.InsertManyAsync(documents, new InsertManyOptions { IsOrdered = false }, cancellation);
            return new HashSet<int>();
        }
        catch (MongoBulkWriteException<T> exception) when (exception.HasOnlyDuplicates())
        {
            return exception.WriteErrors.Select(error => error.Index).ToHashSet();
        }
    }

    /// <summary>Whether a bulk write failed only because some documents existed already.</summary>
    public static bool HasOnlyDuplicates<T>(this MongoBulkWriteException<T> exception) =>
        exception.WriteConcernError is null
        && exception.WriteErrors.All(error => error.Category == ServerErrorCategory.DuplicateKey);
}
