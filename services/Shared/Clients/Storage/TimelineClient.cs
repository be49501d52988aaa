using Broadsheet.Contracts;

namespace Broadsheet.Clients.Storage;

/// <summary>Asks Storage when articles came out or will.</summary>
public sealed class TimelineClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(TimelineClient), StorageClient.Unreachable)
{
    private const int PageSize = 200;

    /// <summary>The timelines of the known articles. Any other response is an outage, not an empty list.</summary>
    public async Task<Result<List<ArticleTimeline>>> ListAsync(IEnumerable<string> ids, CancellationToken cancellation)
    {
        var all = new List<ArticleTimeline>();
        foreach (var page in ids.Distinct().Chunk(PageSize))
        {
            var found = await SendAsync(new(HttpMethod.Post, ArticleTimeline.Path, page), ReadAsync, cancellation);
            if (!found.Ok)
                return found.Problem;
            all.AddRange(found.Value);
        }
        return all;

        async Task<Result<ArticleTimeline[]>> ReadAsync(HttpResponseMessage response)
        {
            var content = response.EnsureSuccessStatusCode().Content;
            return (await content.ReadFromJsonAsync<ArticleTimeline[]>(JsonDefaults.Options, cancellation))!;
        }
    }
}
