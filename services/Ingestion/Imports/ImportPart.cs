using System.IO.Compression;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A batch of a job's spool, or some lines of its report.</summary>
/// <param name="Id">The job's id, and the part's place in it.</param>
/// <param name="Content">Compressed JSON, because a SQLite file keeps the size that it once had.</param>
internal sealed record ImportPart(string Id, byte[] Content) : ExtensibleRecord, IDocument
{
    public static readonly DocumentSchema<ImportPart> Schema = new("import_parts")
    {
        Holds = HeldData.Article | HeldData.Person,
        RetentionReason =
            "Comments wait here until their import ends, or for seven days if it is not started or misses media.",
        IsBackedUp = false,
    };

    public static ImportPart Create<T>(string id, T value)
    {
        using var buffer = new MemoryStream();
        using (var packer = new DeflateStream(buffer, CompressionLevel.Fastest, leaveOpen: true))
            JsonSerializer.Serialize(packer, value, JsonDefaults.Options);
        return new(id, buffer.ToArray());
    }

    public T Read<T>()
    {
        using var unpacker = new DeflateStream(new MemoryStream(Content), CompressionMode.Decompress);
        return JsonSerializer.Deserialize<T>(unpacker, JsonDefaults.Options)!;
    }
}
