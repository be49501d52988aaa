using Broadsheet.Contracts;
using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// The sections of the read model in MongoDB. Each document describes a section and is derived from its newest article.
/// </summary>
internal sealed class MongoSections(IMongoCollection<SectionRow> sections, MongoArticleReader articles) : IDisposable
{
    private static readonly BsonDocument LatestFirst = new() { ["latest"] = -1, ["_id"] = 1 };
    private static readonly TimeSpan MaxNavigationAge = TimeSpan.FromSeconds(5);

    private readonly ListCache navigationCache = new(MaxNavigationAge);

    /// <summary>
    /// Updates sections from their newest articles, unless a section has a newer one. Returns the sections whose
    /// article another process changed meanwhile: it may have refreshed or deleted the section before this write.
    /// </summary>
    public async Task<IEnumerable<string>> UpdateFromNewestAsync(
        IReadOnlyList<KeyValuePair<string, Article>> newest,
        CancellationToken cancellation
    )
    {
        if (newest.Count == 0)
            return [];
        try
        {
            await sections.BulkWriteAsync(
                newest.Select(section => new ReplaceOneModel<SectionRow>(
                    new BsonDocument("_id", section.Key).Add(
                        "latest",
                        new BsonDocument("$lte", new BsonDateTime(section.Value.FirstPublished.UtcDateTime))
                    ),
                    ToSectionRow(section.Key, section.Value)
                )
                {
                    IsUpsert = true,
                }),
                new BulkWriteOptions { IsOrdered = false },
                cancellation
            );
        }
        catch (MongoBulkWriteException<SectionRow> exception) when (exception.HasOnlyDuplicates())
        {
            // The section has a newer article.
        }
        var versions = await articles.FindVersionsAsync(
            newest.Select(section => section.Value.Id).Distinct(),
            cancellation
        );
        return
        [
            .. newest
                .Where(section => versions.GetValueOrDefault(section.Value.Id) != section.Value.Version)
                .Select(section => section.Key),
        ];
    }

    /// <summary>
    /// Writes a section from its newest article, or deletes it if it has none. After a deletion it looks again: an
    /// article may have arrived in between and refreshed the section before it was deleted.
    /// </summary>
    public async Task RefreshAsync(string address, CancellationToken cancellation)
    {
        while (true)
        {
            if (await articles.ListAsync(address, 0, 1, bodies: false, cancellation) is [var newest])
            {
                await sections.ReplaceOneAsync(
                    new BsonDocument("_id", address),
                    ToSectionRow(address, newest),
                    new ReplaceOptions { IsUpsert = true },
                    cancellation
                );
                return;
            }
            if ((await sections.DeleteOneAsync(new BsonDocument("_id", address), cancellation)).DeletedCount == 0)
                return;
        }
    }

    /// <summary>A section by its address; null if it has no article.</summary>
    public async Task<Section?> FindAsync(string address, CancellationToken cancellation) =>
        (await sections.Find(new BsonDocument("_id", address)).SingleOrDefaultAsync(cancellation))?.ToSection();

    /// <summary>All sections, those with the newest articles first.</summary>
    public async Task<IReadOnlyList<Section>> ListAsync(CancellationToken cancellation) =>
        (await sections.Find(new BsonDocument()).Sort(LatestFirst).ToListAsync(cancellation)).ConvertAll(row =>
            row.ToSection()
        );

    /// <summary>The sections directly below an address, those with the newest articles first.</summary>
    public async Task<IReadOnlyList<Section>> ListBelowAsync(string address, int take, CancellationToken cancellation)
    {
        var subsections = await sections
            .Find(new BsonDocument("above", address))
            .Sort(LatestFirst)
            .Limit(take)
            .ToListAsync(cancellation);
        return subsections.ConvertAll(row => row.ToSection());
    }

    /// <summary>The same, at most five seconds old.</summary>
    public async Task<IReadOnlyList<Section>> ListNavigationAsync(
        string address,
        int take,
        CancellationToken cancellation
    )
    {
        if (navigationCache.Get<Section>((address, take), 0) is { } cached)
            return cached;
        var subsections = await ListBelowAsync(address, take, cancellation);
        // A new or restored site has its first sections within moments, and its pages stay in the gateway's cache.
        if (subsections.Count > 0)
            navigationCache.Set((address, take), 0, subsections);
        return subsections;
    }

    /// <summary>Creates the index that the queries use.</summary>
    public Task CreateIndexesAsync(CancellationToken cancellation) =>
        sections.Indexes.CreateOneAsync(
            new CreateIndexModel<SectionRow>(
                Builders<SectionRow>
                    .IndexKeys.Ascending(row => row.Above)
                    .Descending(row => row.Latest)
                    .Ascending(row => row.Id)
            ),
            cancellationToken: cancellation
        );

    private static SectionRow ToSectionRow(string address, Article newest)
    {
        var section = SectionAddresses.Describe(address, newest);
        return new SectionRow
        {
            Id = address,
            Above = SectionAddresses.ParentOf(address),
            Names = section.Names,
            Language = section.Language,
            Latest = section.Latest,
            Edition = section.Edition,
        };
    }

    public void Dispose() => navigationCache.Dispose();
}
