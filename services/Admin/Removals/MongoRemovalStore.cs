using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using MongoDB.Driver;

namespace Broadsheet.Admin.Removals;

/// <summary>Receipts for withdrawn articles in MongoDB.</summary>
internal sealed class MongoRemovalStore(IMongoDatabase database) : IRemovalStore
{
    private readonly IMongoCollection<ProcessDocument> processes = database.GetCollection<ProcessDocument>("processes");
    private readonly IMongoCollection<RemovalDocument> removals = database.GetCollection<RemovalDocument>("removals");

    private sealed record ProcessDocument(string Id, ProcessReported Report);

    // The id begins with the article's, so that its index finds all receipts of an article.
    private sealed record RemovalDocument(string Id, ArticleRemoved Receipt);

    public Task RecordAsync(ProcessReported reported, CancellationToken cancellation)
    {
        var id = $"{reported.Service}/{reported.Process}";
        return reported.IsStopping
            ? processes.DeleteOneAsync(process => process.Id == id, cancellation)
            : processes.ReplaceOneAsync(
                process => process.Id == id,
                new ProcessDocument(id, reported),
                new ReplaceOptions { IsUpsert = true },
                cancellation
            );
    }

    public async Task RecordAsync(ArticleRemoved removed, CancellationToken cancellation)
    {
        var id = $"{removed.ArticleId}/{removed.Service}/{removed.Process}";
        var replaced = removed.Service == PurgeQueue.ServiceName ? removed.Version : removed.Version - 1;
        try
        {
            await removals.ReplaceOneAsync(
                removal => removal.Id == id && removal.Receipt.Version <= replaced,
                new RemovalDocument(id, removed),
                new ReplaceOptions { IsUpsert = true },
                cancellation
            );
        }
        catch (MongoWriteException exception) when (exception.WriteError.Category == ServerErrorCategory.DuplicateKey)
        {
            // There is a receipt for this version or a newer one.
        }
    }

    public async Task<IReadOnlyList<ProcessReported>> ListProcessesAsync(
        DateTimeOffset since,
        CancellationToken cancellation
    ) =>
        (
            await processes
                .Find(process => process.Report.ReportedAt >= since)
                .SortBy(process => process.Id)
                .ToListAsync(cancellation)
        ).ConvertAll(process => process.Report);

    public async Task<IReadOnlyList<ArticleRemoved>> ListRemovalsAsync(
        string articleId,
        CancellationToken cancellation
    ) =>
        (
            await removals
                .Find(
                    Builders<RemovalDocument>.Filter.Gte(removal => removal.Id, articleId + "/")
                        & Builders<RemovalDocument>.Filter.Lt(removal => removal.Id, articleId + "0")
                )
                .SortBy(removal => removal.Id)
                .ToListAsync(cancellation)
        ).ConvertAll(removal => removal.Receipt);
}
