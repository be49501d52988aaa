using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Storage.Recordings;

/// <summary>Stores each chunk as a document. Unlike GridFS it can replace one chunk of a file.</summary>
internal sealed class MongoChunkStore(IMongoDatabase database) : IChunkStore
{
    public const string Collection = "recordingChunks";

    private readonly IMongoCollection<BsonDocument> chunks = database.GetCollection<BsonDocument>(Collection);

    public Task WriteAsync(string file, int index, byte[] content, CancellationToken cancellation) =>
        chunks.ReplaceOneAsync(
            Select(file, index),
            Select(file, index).Add("content", content),
            new ReplaceOptions { IsUpsert = true },
            cancellation
        );

    public async Task<byte[]?> ReadAsync(string file, int index, CancellationToken cancellation) =>
        (await chunks.Find(Select(file, index)).SingleOrDefaultAsync(cancellation))?["content"].AsByteArray;

    // 0 is the character after the slash.
    public Task DeleteAsync(string file, CancellationToken cancellation) =>
        chunks.DeleteManyAsync(
            new BsonDocument("_id", new BsonDocument { ["$gt"] = file + "/", ["$lt"] = file + "0" }),
            cancellation
        );

    private static BsonDocument Select(string file, int index) => new("_id", $"{file}/{index:D5}");
}
