using Broadsheet.Contracts;
using Broadsheet.Site.Sponsors;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of sponsors.</summary>
public sealed class SponsorsClient(IngestionClient api)
{
    public Task<Result<SponsorReport[]>> ListAsync() => api.GetAsync<SponsorReport[]>($"/api/site/sponsors");

    public Task<Result<SponsorReport>> FindAsync(string id) => api.GetAsync<SponsorReport>($"/api/site/sponsors/{id}");

    /// <summary>Replaces a sponsor, or creates one that has no id yet.</summary>
    public Task<Result<SponsorReport>> SaveAsync(Sponsor sponsor, int version) =>
        sponsor.Id is ""
            ? api.PostAsync<SponsorReport>($"/api/site/sponsors", sponsor)
            : api.SendAsync<SponsorReport>(HttpMethod.Put, $"/api/site/sponsors/{sponsor.Id}", sponsor, version);

    public Task<Problem?> DeleteAsync(string id) => api.ExecuteAsync(HttpMethod.Delete, $"/api/site/sponsors/{id}");
}
