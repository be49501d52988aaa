using System.Net;
using System.Net.Http.Json;

namespace Broadsheet.Commands.Diagnosis;

/// <summary>
/// Finds search hits that Storage does not have, as after the loss of its database, or in an index of two sites. It
/// looks at the newest and the oldest page of hits.
/// </summary>
internal static class StrayHitReader
{
    /// <summary>The ids. None if Search does not answer, which is a trouble of its own.</summary>
    public static async Task<IReadOnlyList<string>> ReadAsync(SiteClient site, CancellationToken cancellation)
    {
        var ids = new HashSet<string>();
        foreach (var order in new[] { "newest", "oldest" })
        {
            using var found = await site.Http.GetAsync($"/api/search?sort={order}", cancellation);
            if (found.IsSuccessStatusCode)
                ids.UnionWith((await found.Content.ReadFromJsonAsync<Page>(cancellation))!.Hits.Select(hit => hit.Id));
        }
        var strays = new List<string>();
        foreach (var id in ids)
        {
            using var stored = await site.Http.GetAsync($"/api/articles/{id}/versions", cancellation);
            if (stored.StatusCode == HttpStatusCode.NotFound)
                strays.Add(id);
            else if (!stored.IsSuccessStatusCode)
                break;
        }
        return strays;
    }

    private sealed record Page(IReadOnlyList<Hit> Hits);

    private sealed record Hit(string Id);
}
