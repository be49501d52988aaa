using System.Text.Json;

namespace Broadsheet.Social.Networks;

/// <summary>
/// The requests to one account. Each throws <see cref="NetworkException"/>. The rules ask a network only for what it
/// can do: Bluesky shows no edits, and Telegram's bots cannot read a channel.
/// </summary>
internal abstract class NetworkClient(NetworkLogin login)
{
    private const int MaxPages = 100;

    public NetworkLogin Login => login;

    /// <summary>Checks the token and its rights without posting.</summary>
    public abstract Task<RemoteProfile> VerifyAsync(CancellationToken cancellation);

    /// <summary>Checks the right to post, where reading cannot tell it. It changes nothing.</summary>
    public virtual Task VerifyWritingAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Posts. Where a network takes the key, repeating it makes no second post.</summary>
    public abstract Task<RemotePost> CreateAsync(OutgoingPost post, string key, CancellationToken cancellation);

    public abstract Task DeleteAsync(RemotePost remote, CancellationToken cancellation);

    public virtual Task<RemotePost> EditAsync(RemotePost remote, OutgoingPost post, CancellationToken cancellation) =>
        throw new NotSupportedException();

    /// <summary>
    /// Reads the warning that an edit or a replacement must repeat; null if there is none. Where a network can read a
    /// post, it fails with <see cref="NetworkFault.Missing"/> if somebody has deleted it.
    /// </summary>
    public virtual Task<ContentWarning?> ReadWarningAsync(RemotePost remote, CancellationToken cancellation) =>
        Task.FromResult<ContentWarning?>(null);

    /// <summary>The account's posts since a time, the oldest first.</summary>
    public async Task<List<FoundPost>> ListAsync(DateTimeOffset since, CancellationToken cancellation)
    {
        var all = new List<FoundPost>();
        for (var number = 0; number < MaxPages; number++)
        {
            var page = await ListPageAsync(all.LastOrDefault()?.Post.Id, cancellation);
            all.AddRange(page);
            if (page.Count == 0 || page[^1].Created < since)
                break;
        }
        return [.. all.Where(found => found.Created >= since).Reverse()];
    }

    /// <summary>The posts before the one with an id, the newest first.</summary>
    protected virtual Task<List<FoundPost>> ListPageAsync(string? before, CancellationToken cancellation) =>
        throw new NotSupportedException();

    /// <summary>
    /// Awaits an upload. A rejected picture must not prevent the post, and no failed upload has made one.
    /// </summary>
    protected static async Task<JsonElement?> FinishUploadAsync(Task<JsonElement> upload)
    {
        try
        {
            return await upload;
        }
        catch (NetworkException failure) when (failure.IsAboutContent)
        {
            return null;
        }
        catch (NetworkException failure) when (failure.Fault == NetworkFault.Unknown)
        {
            throw new NetworkException(NetworkFault.Unavailable, failure.Message);
        }
    }
}
