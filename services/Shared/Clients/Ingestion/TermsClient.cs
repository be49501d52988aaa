using Broadsheet.Contracts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of sections, topics or authors.</summary>
public sealed class TermsClient(IngestionClient api, TermKind kind)
{
    private readonly string area = kind switch
    {
        TermKind.Section => "sections",
        TermKind.Topic => "topics",
        _ => "authors",
    };

    public Task<Result<TermListPage>> ListAsync(int limit, string? text = null, string? after = null) =>
        api.GetAsync<TermListPage>($"/api/site/{area}{limit:limit}{text:text}{after:after}");

    public Task<Result<TermReport>> FindAsync(string id) => api.GetAsync<TermReport>($"/api/site/{area}/{id}");

    public Task<Result<TermReport>> CreateAsync(TermChange term) =>
        api.PostAsync<TermReport>($"/api/site/{area}", term);

    public Task<Result<TermReport>> ChangeAsync(string id, TermChange change, int version = 0) =>
        api.SendAsync<TermReport>(HttpMethod.Patch, $"/api/site/{area}/{id}", change, version);

    public Task<Result<TermReport>> MergeAsync(string id, string into) =>
        api.PostAsync<TermReport>($"/api/site/{area}/{id}/merge", new { into });

    /// <summary>Sets a term's photo, whose format the API detects, or with null removes it.</summary>
    public Task<Result<TermReport>> SetPhotoAsync(string id, Stream? file) =>
        api.SendAsync<TermReport>(
            file is null ? HttpMethod.Delete : HttpMethod.Put,
            $"/api/site/{area}/{id}/photo",
            file is null ? null : IngestionClient.CreateContent(file, "image/jpeg")
        );

    public Task<Problem?> DeleteAsync(string id) => api.ExecuteAsync(HttpMethod.Delete, $"/api/site/{area}/{id}");
}
