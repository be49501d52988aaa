using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using MongoDB.Driver;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>Failed messages in MongoDB, one document each.</summary>
internal sealed class MongoFailedMessageStore(IMongoDatabase database) : IFailedMessageStore
{
    private static readonly ProjectionDefinition<FailedMessage, FailedMessage> WithoutContent =
        Builders<FailedMessage>.Projection.Exclude(message => message.Content);

    private readonly IMongoCollection<FailedMessage> messages = database.GetCollection<FailedMessage>("failedMessages");

    public async Task AddAsync(FailedMessage message, CancellationToken cancellation)
    {
        var known = await messages
            .Find(stored => stored.Id == message.Id)
            .Project(WithoutContent)
            .SingleOrDefaultAsync(cancellation);
        await messages.ReplaceOneAsync(
            stored => stored.Id == message.Id,
            known is null
                ? message
                : NewerFields.Keep(known, message) with
                {
                    FirstFailed = known.FirstFailed,
                    Times = known.Times + 1,
                },
            new ReplaceOptions { IsUpsert = true },
            cancellation
        );
    }

    public async Task<IReadOnlyList<FailedMessage>> ListAsync(CancellationToken cancellation) =>
        await messages
            .Find(_ => true)
            .SortByDescending(message => message.LastFailed)
            .ThenBy(message => message.Id)
            .Project(WithoutContent)
            .ToListAsync(cancellation);

    public async Task<FailedMessage?> FindAsync(string id, CancellationToken cancellation) =>
        await messages.Find(message => message.Id == id).SingleOrDefaultAsync(cancellation);

    public Task RemoveAsync(FailedMessage message, CancellationToken cancellation) =>
        messages.DeleteOneAsync(
            stored => stored.Id == message.Id && stored.LastFailed == message.LastFailed,
            cancellation
        );

    public async Task<IReadOnlySet<Guid>> ListReceiptsAsync(CancellationToken cancellation) =>
        (
            await messages
                .Find(message => message.ReceiptId != null)
                .Project(message => message.ReceiptId)
                .ToListAsync(cancellation)
        )
            .OfType<Guid>()
            .ToHashSet();
}
