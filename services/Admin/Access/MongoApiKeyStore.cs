using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Stores;
using MongoDB.Driver;

namespace Broadsheet.Admin.Access;

/// <summary>
/// Keys in MongoDB. The first key has a fixed id, so that only one of several processes can create it.
/// </summary>
internal sealed class MongoApiKeyStore(IMongoDatabase database) : IApiKeyStore
{
    private const string First = "first";

    private readonly IMongoCollection<Document> keys = database.GetCollection<Document>("keys");

    private sealed record Document : ExtensibleRecord
    {
        public required string Id { get; init; }

        public required string Hash { get; init; }

        public required DateTimeOffset MadeAt { get; init; }

        public string? Hint { get; init; }

        public string? Label { get; init; }

        public string? Scopes { get; init; }

        public string? Sections { get; init; }

        public string? Policy { get; init; }

        public string? Profile { get; init; }

        public DateTimeOffset? LastUsed { get; init; }

        public static Document Create(string id, ApiKeyRecord key) =>
            new()
            {
                Id = id,
                Hash = key.Hash,
                MadeAt = key.MadeAt,
                Hint = key.Hint,
                Label = key.Label,
                Scopes = key.Scopes,
                Sections = key.Sections,
                Policy = key.Policy,
                Profile = key.Profile,
                LastUsed = key.LastUsed,
            };

        public ApiKeyRecord Key() =>
            new()
            {
                Hash = Hash,
                MadeAt = MadeAt,
                Hint = Hint,
                Label = Label,
                Scopes = Scopes,
                Sections = Sections,
                Policy = Policy,
                Profile = Profile,
                LastUsed = LastUsed,
            };
    }

    public async Task<ApiKeyRecord?> FindAsync(string hash, CancellationToken cancellation) =>
        (await keys.Find(key => key.Hash == hash).FirstOrDefaultAsync(cancellation))?.Key();

    public async Task<IReadOnlyList<ApiKeyRecord>> ListAsync(CancellationToken cancellation)
    {
        var all = await keys.Find(_ => true)
            .SortBy(key => key.MadeAt)
            .ThenBy(key => key.Hash)
            .ToListAsync(cancellation);
        return [.. all.Select(key => key.Key())];
    }

    public async Task<bool> AddFirstAsync(ApiKeyRecord key, CancellationToken cancellation)
    {
        // The first key may have been removed while others exist.
        if (await keys.Find(_ => true).AnyAsync(cancellation))
            return false;
        return await keys.TryInsertAsync(Document.Create(First, key), cancellation);
    }

    public Task AddAsync(ApiKeyRecord key, CancellationToken cancellation) =>
        keys.InsertOneAsync(Document.Create(key.Hash, key), cancellationToken: cancellation);

    public async Task<bool> RemoveAsync(string hash, bool evenTheLast, CancellationToken cancellation)
    {
        if (!evenTheLast && !await HasOtherOperatorAsync(hash, cancellation))
            return false;
        var removed = await keys.FindOneAndDeleteAsync(key => key.Hash == hash, cancellationToken: cancellation);
        if (removed is null)
            return false;
        // If another process has removed the last other key at the same time, this key is restored. This is not
        // cancelled with the request.
        if (evenTheLast || await HasOtherOperatorAsync(hash, CancellationToken.None))
            return true;
        await keys.InsertOneAsync(removed, cancellationToken: CancellationToken.None);
        return false;
    }

    public Task SetLastUsedAsync(string hash, DateTimeOffset at, CancellationToken cancellation) =>
        keys.UpdateOneAsync(
            key => key.Hash == hash,
            Builders<Document>.Update.Max(key => key.LastUsed, at),
            cancellationToken: cancellation
        );

    private async Task<bool> HasOtherOperatorAsync(string hash, CancellationToken cancellation) =>
        (await ListAsync(cancellation)).Any(key => key.Hash != hash && KeyScope.Includes(key.Scopes, KeyScope.Operate));
}
