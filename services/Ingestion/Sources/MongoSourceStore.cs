using Broadsheet.Stores;
using MongoDB.Driver;

namespace Broadsheet.Ingestion.Sources;

/// <summary>Sources in MongoDB.</summary>
internal sealed class MongoSourceStore(IMongoDatabase database) : ISourceStore
{
    private readonly IMongoCollection<FeedSource> sources = database
        .GetCollection<FeedSource>("sources")
        .WithIndexes(
            new CreateIndexModel<FeedSource>(Builders<FeedSource>.IndexKeys.Ascending(source => source.State.NextPoll))
        );

    private readonly IMongoCollection<NoteRow> notes = database
        .GetCollection<NoteRow>("sourceNotes")
        .WithIndexes(
            new CreateIndexModel<NoteRow>(
                Builders<NoteRow>.IndexKeys.Ascending(row => row.Note.SourceId).Descending(row => row.Note.At)
            )
        );

    private sealed record NoteRow(string Id, SourceNote Note);

    public async Task<IReadOnlyList<FeedSource>> ListAsync(CancellationToken cancellation) =>
        await sources
            .Find(_ => true)
            .SortBy(source => source.Name)
            .ThenBy(source => source.Id)
            .ToListAsync(cancellation);

    public async Task<FeedSource?> FindAsync(string id, CancellationToken cancellation) =>
        await sources.Find(source => source.Id == id).SingleOrDefaultAsync(cancellation);

    public Task<bool> AddAsync(FeedSource source, CancellationToken cancellation) =>
        sources.TryInsertAsync(source, cancellation);

    public async Task<bool> ReplaceAsync(FeedSource source, CancellationToken cancellation) =>
        (
            await sources.ReplaceOneAsync(stored => stored.Id == source.Id, source, cancellationToken: cancellation)
        ).MatchedCount == 1;

    public Task SetStateAsync(string id, SourceState state, CancellationToken cancellation) =>
        sources.UpdateOneAsync(
            source => source.Id == id,
            Builders<FeedSource>.Update.Set(source => source.State, state),
            cancellationToken: cancellation
        );

    public async Task<bool> RemoveAsync(string id, CancellationToken cancellation)
    {
        await notes.DeleteManyAsync(row => row.Note.SourceId == id, cancellation);
        return (await sources.DeleteOneAsync(source => source.Id == id, cancellation)).DeletedCount == 1;
    }

    public async Task<bool> AddNoteAsync(SourceNote note, CancellationToken cancellation)
    {
        if (!await notes.TryInsertAsync(new NoteRow($"{note.SourceId}/{note.Key}", note), cancellation))
            return false;
        foreach (var old in (await ListNotesAsync(note.SourceId, cancellation)).Skip(SourceNote.Most))
            await RemoveNoteAsync(old, cancellation);
        return true;
    }

    public Task RemoveNoteAsync(SourceNote note, CancellationToken cancellation) =>
        notes.DeleteOneAsync(row => row.Id == note.SourceId + "/" + note.Key, cancellation);

    public async Task<IReadOnlyList<SourceNote>> ListNotesAsync(string? sourceId, CancellationToken cancellation) =>
        (
            await notes
                .Find(
                    sourceId is null
                        ? Builders<NoteRow>.Filter.Empty
                        : Builders<NoteRow>.Filter.Eq(row => row.Note.SourceId, sourceId)
                )
                .SortByDescending(row => row.Note.At)
                .ThenBy(row => row.Note.Key)
                .ToListAsync(cancellation)
        ).ConvertAll(row => row.Note);

    public async Task<FeedSource?> ClaimDueAsync(
        DateTimeOffset now,
        DateTimeOffset until,
        IReadOnlyCollection<string> busyHosts,
        CancellationToken cancellation
    ) =>
        await sources.FindOneAndUpdateAsync<FeedSource>(
            source =>
                source.State.NextPoll <= now
                && source.Paused != true
                && source.State.GivenUp == null
                && !busyHosts.Contains(source.Host),
            Builders<FeedSource>.Update.Set(source => source.State.NextPoll, until),
            new FindOneAndUpdateOptions<FeedSource>
            {
                Sort = Builders<FeedSource>
                    .Sort.Descending(source => source.Priority)
                    .Ascending(source => source.State.NextPoll),
            },
            cancellation
        );
}
