using Broadsheet.Contracts;
using Broadsheet.Site.Social;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of social accounts and posts.</summary>
public sealed class SocialClient(IngestionClient api)
{
    public Task<Result<SocialAccountReport[]>> ListAccountsAsync() =>
        api.GetAsync<SocialAccountReport[]>($"/api/social/accounts");

    /// <summary>Changes an account, or without an id connects one.</summary>
    public Task<Result<SocialAccountReport>> SaveAccountAsync(
        string? id,
        SocialAccountOrder order,
        bool testsWriting
    ) =>
        id is null
            ? api.PostAsync<SocialAccountReport>($"/api/social/accounts?testWriting={testsWriting}", order)
            : api.SendAsync<SocialAccountReport>(
                HttpMethod.Put,
                $"/api/social/accounts/{id}?testWriting={testsWriting}",
                order
            );

    public Task<Result<SocialAccountReport>> DisconnectAsync(string id) =>
        api.SendAsync<SocialAccountReport>(HttpMethod.Delete, $"/api/social/accounts/{id}");

    public Task<Result<SocialPostReport[]>> ListPostsAsync(string id) =>
        api.GetAsync<SocialPostReport[]>($"/api/social/articles/{id}");

    public Task<Result<SocialPostReport[]>> PreviewAsync(string id, Article article) =>
        api.PostAsync<SocialPostReport[]>($"/api/social/articles/{id}/preview", article);

    public Task<Problem?> ChooseAsync(string id, IEnumerable<SocialChoice> choices, bool dryRun = false) =>
        api.ExecuteAsync(HttpMethod.Patch, $"/api/social/articles/{id}{dryRun:dryRun}", choices);

    public Task<Problem?> OrderAsync(string id, string account, SocialOrder order) =>
        api.ExecuteAsync(HttpMethod.Post, $"/api/social/articles/{id}/posts/{account}", order);
}
