using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of the redirect table.</summary>
public sealed class RedirectsClient(IngestionClient api)
{
    public Task<Result<RedirectListPage>> ListAsync(string words, string after) =>
        api.GetAsync<RedirectListPage>($"/api/site/redirects{words:q}{after:after}");

    public Task<Result<ListedRedirect>> FindAsync(string id) =>
        api.GetAsync<ListedRedirect>($"/api/site/redirects/{id}");

    /// <summary>Replaces a redirect, or without an id creates one.</summary>
    public Task<Result<ListedRedirect>> SaveAsync(string? id, string from, string to, int status, int version)
    {
        var rule = new
        {
            from,
            to,
            status,
        };
        return id is null
            ? api.PostAsync<ListedRedirect>($"/api/site/redirects", rule, version)
            : api.SendAsync<ListedRedirect>(HttpMethod.Put, $"/api/site/redirects/{id}", rule, version);
    }

    public Task<Problem?> DeleteAsync(string id, int version) =>
        api.ExecuteAsync(HttpMethod.Delete, $"/api/site/redirects/{id}", null, version);

    public Task<Result<RedirectImportReport>> ImportAsync(Stream csv) =>
        api.PostAsync<RedirectImportReport>($"/api/site/redirects/csv", IngestionClient.CreateContent(csv, "text/csv"));

    /// <inheritdoc cref="IngestionClient.DownloadAsync"/>
    public Task ExportAsync(HttpContext context, Func<Problem, IResult> fail) =>
        api.DownloadAsync(context, "/api/site/redirects/csv", fail);
}
