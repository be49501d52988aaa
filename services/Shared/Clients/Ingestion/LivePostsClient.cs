using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of the posts of a live blog.</summary>
public sealed class LivePostsClient(IngestionClient api)
{
    public Task<Result<PostListPage>> ListAsync(string id, int limit, string? after) =>
        api.GetAsync<PostListPage>($"/api/articles/{id}/posts{limit:limit}{after:after}");

    public Task<Result<LivePost>> FindAsync(string id, string post) => SendAsync(HttpMethod.Get, id, post, null, 0);

    public Task<Result<LivePost>> AddAsync(string id, PostContent content) =>
        api.PostAsync<LivePost>($"/api/articles/{id}/posts", content);

    public Task<Result<LivePost>> ChangeAsync(string id, string post, PostContent content, int revision) =>
        SendAsync(HttpMethod.Patch, id, post, content, revision);

    public Task<Result<LivePost>> PinAsync(string id, string post, bool isPinned) =>
        SendAsync(HttpMethod.Patch, id, post, new { isPinned }, 0);

    public Task<Result<LivePost>> WithdrawAsync(string id, string post, int revision) =>
        SendAsync(HttpMethod.Delete, id, post, null, revision);

    private Task<Result<LivePost>> SendAsync(HttpMethod method, string id, string post, object? body, int revision) =>
        api.SendAsync<LivePost>(method, $"/api/articles/{id}/posts/{post}", body, revision);
}
