using Broadsheet.Hosting.Backup;
using MongoDB.Driver;

namespace Broadsheet.Admin.Access;

/// <summary>Operators' sessions in MongoDB.</summary>
internal sealed class MongoOperatorSessionStore(IMongoDatabase database) : IOperatorSessionStore
{
    private readonly IMongoCollection<OperatorSession> sessions = database.GetCollection<OperatorSession>(
        "operatorSessions"
    );

    public async Task AddAsync(OperatorSession session, DateTimeOffset now, CancellationToken cancellation)
    {
        await sessions.DeleteManyAsync(old => old.EndsAt <= now, cancellation);
        await sessions.InsertOneAsync(session, cancellationToken: cancellation);
    }

    public async Task<OperatorSession?> FindAsync(string id, CancellationToken cancellation) =>
        await sessions.Find(session => session.Id == id).SingleOrDefaultAsync(cancellation);

    public Task SetLastUsedAsync(string id, DateTimeOffset at, CancellationToken cancellation) =>
        sessions.UpdateOneAsync(
            session => session.Id == id,
            Builders<OperatorSession>.Update.Set(session => session.LastUsed, at),
            cancellationToken: cancellation
        );

    public Task RemoveAsync(string id, CancellationToken cancellation) =>
        sessions.DeleteOneAsync(session => session.Id == id, cancellation);

    public Task RemoveOfKeyAsync(string keyHash, CancellationToken cancellation) =>
        sessions.DeleteManyAsync(session => session.KeyHash == keyHash, cancellation);
}
