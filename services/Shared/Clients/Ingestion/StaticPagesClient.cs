using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of static pages.</summary>
public sealed class StaticPagesClient(IngestionClient api)
{
    public Task<Result<StaticPageList>> ListAsync() => api.GetAsync<StaticPageList>($"/api/site/pages");

    public Task<Result<StaticPageReport>> FindAsync(string id) =>
        api.GetAsync<StaticPageReport>($"/api/site/pages/{id}");

    /// <summary>Changes a page, or without an id creates one.</summary>
    public Task<Result<StaticPageReport>> SaveAsync(string? id, PageRequest page, int version) =>
        id is null
            ? api.PostAsync<StaticPageReport>($"/api/site/pages", page, version)
            : api.SendAsync<StaticPageReport>(HttpMethod.Patch, $"/api/site/pages/{id}", page, version);

    public Task<Problem?> SetOrderAsync(IReadOnlyList<string> ids) =>
        api.ExecuteAsync(HttpMethod.Put, $"/api/site/pages/order", new { ids });

    public Task<Problem?> MergeAsync(string id, string into, int version) =>
        api.ExecuteAsync(HttpMethod.Post, $"/api/site/pages/{id}/merge", new { into }, version);

    public Task<Problem?> DeleteAsync(string id, int version) =>
        api.ExecuteAsync(HttpMethod.Delete, $"/api/site/pages/{id}", null, version);
}
