using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>Finds the id of a record. Of several records with one id in a part, the last counts.</summary>
internal static class RecordId
{
    public static string Read(string part, byte[] line)
    {
        using var json = JsonDocument.Parse(line);
        var record = json.RootElement;
        return (
            part switch
            {
                ArticleInventory.PartName => record.GetProperty("versions")[0].GetProperty("article").GetProperty("id"),
                BackupPartNames.Pictures => record.GetProperty("medium").GetProperty("id"),
                "keys" => record.GetProperty("hash"),
                _ => record.GetProperty("id"),
            }
        ).GetString()!;
    }

    /// <summary>Positions of the records that a later one replaces.</summary>
    public static async Task<HashSet<long>> FindOutdatedAsync(string part, IAsyncEnumerable<byte[]> lines)
    {
        var (latest, outdated, position) = (new Dictionary<string, long>(), new HashSet<long>(), 0L);
        await foreach (var line in lines)
        {
            var id = Read(part, line);
            if (latest.TryGetValue(id, out var earlier))
                outdated.Add(earlier);
            latest[id] = position++;
        }
        return outdated;
    }
}
