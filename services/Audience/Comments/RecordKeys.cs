using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>
/// Ids and sort keys. An id follows from the content, so that a form that is sent twice makes one record.
/// </summary>
internal static class RecordKeys
{
    /// <summary>The length of every result of <see cref="GetOrder"/>.</summary>
    public const int OrderLength = 19 + 2 * IdBytes;

    private const int IdBytes = 12;

    public static string DeriveId(params object?[] parts) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(parts)), 0, IdBytes);

    /// <summary>The first id for some content whose record is not deleted, with that record if it exists.</summary>
    public static async Task<(string Id, T? Known)> FindAsync<T>(DocumentCollection<T> records, params object?[] parts)
        where T : class, IReaderRecord
    {
        for (var id = DeriveId(parts); ; id = DeriveId(id))
        {
            var known = await records.FindAsync(id, default);
            if (known?.IsEmpty() != true)
                return (id, known);
        }
    }

    /// <summary>A unique text that sorts by time.</summary>
    public static string GetOrder(DateTimeOffset time, string id) =>
        time.UtcTicks.ToString("D19", CultureInfo.InvariantCulture) + id;

    /// <summary>The time of a record's next change. It always grows, so that it tells any two states apart.</summary>
    public static DateTimeOffset Advance(DateTimeOffset changed, DateTimeOffset now) =>
        now > changed ? now : changed.AddMilliseconds(1);
}
