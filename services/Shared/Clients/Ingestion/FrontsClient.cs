using Broadsheet.Contracts;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of fronts. A launch is named by its number.</summary>
public sealed class FrontsClient(IngestionClient api)
{
    public Task<Result<FrontList>> ListAsync() => api.GetAsync<FrontList>($"/api/site/fronts");

    public Task<Result<FrontReport>> FindAsync(string id) => api.GetAsync<FrontReport>($"/api/site/fronts/{id}");

    /// <summary>The page of a launch, or with null that of the draft.</summary>
    public Task<Result<FrontPreview>> PreviewAsync(string id, int? launch) =>
        api.GetAsync<FrontPreview>($"/api/site/fronts/{id}/preview{launch:launch}");

    public Task<Result<FrontReport>> SetDraftAsync(
        string id,
        IReadOnlyList<FrontSlot> slots,
        IReadOnlyList<FrontBlock> blocks,
        int version
    ) => api.SendAsync<FrontReport>(HttpMethod.Put, $"/api/site/fronts/{id}/draft", new { slots, blocks }, version);

    /// <summary>Confirms a slot's own headline, or with <paramref name="headline"/> rewords it, at once.</summary>
    public Task<Result<FrontReport>> ConfirmHeadlineAsync(
        string id,
        string articleId,
        string replaces,
        string? headline
    ) =>
        api.SendAsync<FrontReport>(
            HttpMethod.Put,
            $"/api/site/fronts/{id}/headline",
            new
            {
                articleId,
                replaces,
                headline,
            }
        );

    public Task<Result<FrontReport>> UndoDraftAsync(string id, int version) =>
        api.PostAsync<FrontReport>($"/api/site/fronts/{id}/draft/undo", null, version);

    /// <summary>Launches the draft at a time, or with null now.</summary>
    public Task<Result<FrontReport>> LaunchAsync(string id, DateTimeOffset? at, int version) =>
        api.PostAsync<FrontReport>($"/api/site/fronts/{id}/launches", new { at }, version);

    public Task<Result<FrontReport>> CancelLaunchAsync(string id, int launch, int version) =>
        api.SendAsync<FrontReport>(HttpMethod.Delete, $"/api/site/fronts/{id}/launches/{launch}", null, version);

    public Task<Result<FrontReport>> UndoLaunchAsync(string id, int launch, int version) =>
        api.PostAsync<FrontReport>($"/api/site/fronts/{id}/launches/{launch}/undo", null, version);
}
