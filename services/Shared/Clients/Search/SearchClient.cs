using Broadsheet.Contracts;

namespace Broadsheet.Clients.Search;

/// <summary>Asks Search for articles.</summary>
public sealed class SearchClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(SearchClient), Unavailable)
{
    // Bridges a restart of Search for a reader.
    private const string RetryingClient = "search";

    private static readonly TimeSpan RelatedTimeout = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan ReaderTimeout = TimeSpan.FromSeconds(3);

    private static readonly Problem Unavailable = new Problem(
        "Search is not responding.",
        StatusCodes.Status503ServiceUnavailable
    ).WithCode("unavailable");

    /// <summary>A page of the hits for some words, as they are spelt.</summary>
    public Task<Result<SearchResponse>> FindExactAsync(string words, int page, CancellationToken cancellation) =>
        GetAsync<SearchResponse>($"/api/search?correct=no&page={page}&q={Uri.EscapeDataString(words)}", cancellation);

    /// <summary>A page of the hits for the query string of the site's search page.</summary>
    public Task<Result<SearchResponse>> SearchAsync(string query, int page, CancellationToken cancellation) =>
        SendAsync<SearchResponse>(CreateGet($"/api/search?{query}&page={page}", ReaderTimeout), cancellation);

    /// <summary>Ids of related articles, the most similar first. Status 404: the article is not indexed yet.</summary>
    public Task<Result<string[]>> FindRelatedAsync(string id, CancellationToken cancellation) =>
        SendAsync<string[]>(
            CreateGet($"/api/search/related/{id}", RelatedTimeout),
            async response =>
                response.Headers.Contains(PageHeaderNames.NotIndexed)
                    ? new Problem("The article is not indexed yet.", StatusCodes.Status404NotFound)
                    : (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<string[]>(cancellation))!,
            cancellation
        );

    private static ServiceRequest CreateGet(string path, TimeSpan timeout) =>
        new(HttpMethod.Get, path) { ClientName = RetryingClient, Timeout = timeout };
}
