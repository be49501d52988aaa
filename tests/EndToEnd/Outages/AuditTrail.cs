using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>The entries that the audit log gets from one moment on.</summary>
internal sealed class AuditTrail(TestSite site, HashSet<string> earlier)
{
    public static async Task<AuditTrail> StartAsync(TestSite site) =>
        new(site, [.. (await ReadAsync(site)).Select(entry => entry.Id)]);

    public async Task<List<Entry>> ListAsync() =>
        [.. (await ReadAsync(site)).Where(entry => !earlier.Contains(entry.Id))];

    private static async Task<IEnumerable<Entry>> ReadAsync(TestSite site)
    {
        var log = JsonNode.Parse(await site.Operator.GetStringAsync("/api/audit?limit=100"))!;
        return log["entries"]!
            .AsArray()
            .Select(entry => new Entry(
                (string)entry!["id"]!,
                (string)entry["action"]!,
                (string?)entry["subject"],
                (string?)entry["url"]
            ));
    }

    public sealed record Entry(string Id, string Action, string? Subject, string? Url);
}
