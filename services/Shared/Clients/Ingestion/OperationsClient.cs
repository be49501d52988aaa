using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of keys, status, sources, samples and failed messages.</summary>
public sealed class OperationsClient(IngestionClient api)
{
    /// <summary>The name and the rights of the client's own key.</summary>
    public Task<Result<ApiCaller>> ReadCallerAsync() => api.GetAsync<ApiCaller>($"/api/me");

    /// <summary>Whether a key has not been removed.</summary>
    public async Task<bool> HasKeyAsync(string id) =>
        (await api.GetAsync<KeyName[]>($"/api/keys").RequireAsync()).Any(key => (key.CallerId ?? key.Id) == id);

    /// <summary>Answers that the site has <c>moved</c>, or is a <c>copy</c>.</summary>
    public Task<Result<AddressReport>> AnswerAddressAsync(string answer) =>
        api.PostAsync<AddressReport>($"/api/site/address/{answer}", null);

    public Task<Result<AddressReport>> ReadAddressAsync() => api.GetAsync<AddressReport>($"/api/site/address");

    public Task<Result<AddressReport>> ForgetAddressAsync(string url) =>
        api.PostAsync<AddressReport>($"/api/site/address/forget", new { url });

    public Task<Result<SiteStatus>> ReadStatusAsync() => api.GetAsync<SiteStatus>($"/api/status");

    public Task<Result<FailedGroupSize[]>> ListFailedAsync() => api.GetAsync<FailedGroupSize[]>($"/api/failed");

    public Task<Result<SourceName[]>> ListSourcesAsync() => api.GetAsync<SourceName[]>($"/api/sources");

    public Task<Result<SourceName>> AddSourceAsync(string address, bool reviewsAll) =>
        api.PostAsync<SourceName>($"/api/sources", new { address, Policy = reviewsAll ? "review-all" : null });

    public Task<Result<SampleReport>> ListSamplesAsync() => api.GetAsync<SampleReport>($"/api/samples");

    public Task<Result<SampleReport>> RemoveSamplesAsync(bool includesEdited) =>
        api.SendAsync<SampleReport>(HttpMethod.Delete, $"/api/samples{includesEdited:includeEdited}");

    public sealed record SourceName(string? Name);

    private sealed record KeyName(string Id, string? CallerId);

    public sealed record FailedGroupSize(int Count);
}
