using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Stores.Documents;

/// <summary>Site records in a document collection: Ingestion's originals, or another service's copy of them.</summary>
public sealed class StoredSiteRecords(DocumentCollection<SiteRecordRow> rows) : SiteRecordCopy
{
    /// <summary>
    /// Gives a service a copy in its own database. In a process that also runs Ingestion, the originals serve instead.
    /// </summary>
    public static void AddCopy(IHostApplicationBuilder builder, string service, bool needsRedirects)
    {
        var connection = builder.Configuration.GetMongoConnection();
        var file = $"{service}-site.db";
        builder.Services.AddKeyedSingleton(file, (services, _) =>
            SqliteDatabase.OpenPrimary(services.GetRequiredService<DataFolder>().GetFilePath(file), "")
        );
        builder.Services.TryAddSingleton<SiteRecordCopy>(services => new StoredSiteRecords(
            connection is null
                ? new SqliteDocumentCollection<SiteRecordRow>(
                    services.GetRequiredKeyedService<SqliteDatabase>(file),
                    SiteRecordRow.Schema
                )
                : new MongoDocumentCollection<SiteRecordRow>(
                    MongoDatabase.Open(connection, service),
                    SiteRecordRow.Schema
                )
        )
        {
            NeedsRedirects = needsRedirects,
        });
    }

    public override async Task<SiteRecord?> FindAsync(string kind, string key, CancellationToken cancellation) =>
        (await rows.FindAsync(SiteRecord.CreateId(kind, key), cancellation))?.ToRecord();

    public override async Task<IReadOnlyList<SiteRecord>> LoadAsync(CancellationToken cancellation)
    {
        DocumentQuery<SiteRecordRow> query = new(SiteRecordRow.ByKind.In(SiteRecords.KindsInMemory))
        {
            OrderBy = SiteRecordRow.ByKind,
        };
        return [.. (await rows.ListAsync(query, cancellation)).Select(row => row.ToRecord())];
    }

    public override async Task<IReadOnlyList<SiteRecord>> SaveAsync(
        IReadOnlyList<SiteRecord> records,
        CancellationToken cancellation
    )
    {
        if (records.Count == 0)
            return [];
        // After a start nearly all are known, and one read is cheaper than a write for each.
        DocumentQuery<SiteRecordRow> ids = new(SiteRecordRow.ById.In(records.Select(r => r.Id).ToList()));
        var stamps = (await rows.ListAsync(ids, cancellation)).ToDictionary(row => row.Id, row => row.Stamp);
        var newer = records.Where(record => record.Stamp > stamps.GetValueOrDefault(record.Id)).ToList();
        foreach (var some in newer.Chunk(32))
            await Task.WhenAll(some.Select(SaveOneAsync));
        return newer;

        Task SaveOneAsync(SiteRecord record) =>
            rows.UpsertAsync(
                record.Id,
                known => known?.Stamp >= record.Stamp ? known : SiteRecordRow.Create(record),
                cancellation
            );
    }
}
