using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Broadsheet.Ingestion.Exports;

/// <summary>
/// Gives posts, attachments and terms the numbers that WXR needs. A number is derived from the item's key, so a later
/// export gives it the same one, and it lies far above those in the old <c>?p=</c> links of a former WordPress site.
/// </summary>
internal sealed class ExportIds
{
    private const int First = 100_000_000;
    private const int Range = 900_000_000;

    // Only hashes are kept, because an archive has millions of keys.
    private readonly Dictionary<int, uint> checksById = [];

    public int GetId(string key)
    {
        var (id, check) = Find(key);
        checksById.TryAdd(id, check);
        return id;
    }

    /// <summary>Notes a key. False if it was used before.</summary>
    public bool Add(string key)
    {
        var (id, check) = Find(key);
        return checksById.TryAdd(id, check);
    }

    public bool Contains(string key) => checksById.ContainsKey(Find(key).Id);

    private (int Id, uint Check) Find(string key)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(key));
        var id = First + (int)(BinaryPrimitives.ReadUInt64BigEndian(hash) % Range);
        var check = BinaryPrimitives.ReadUInt32BigEndian(hash.AsSpan(sizeof(ulong)));
        while (checksById.GetValueOrDefault(id, check) != check)
            id++;
        return (id, check);
    }
}
