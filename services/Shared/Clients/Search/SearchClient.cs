using Broadsheet.Contracts;

namespace Broadsheet.Clients.Search;

/// <summary>Asks Search for articles.</summary>
public sealed class SearchClient(IHttpClientFactory clients) : ServiceClient(clients, nameof(SearchClient), Unavailable)
{
    private static readonly Problem Unavailable = new(
        "Search is not responding.",
        StatusCodes.Status503ServiceUnavailable
    );

    /// <summary>The best hits for some words, as they are spelt.</summary>
    public Task<Result<SearchHits>> FindExactAsync(string words, CancellationToken cancellation) =>
        GetAsync<SearchHits>($"/api/search?q={Uri.EscapeDataString(words)}&correct=no", cancellation);
}
