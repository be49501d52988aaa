using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Networks;
using Broadsheet.Social.Posts;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Social.Sending;

/// <summary>
/// Reads what a post needs from Storage and Rendering. An outage fails that post, which is tried again.
/// </summary>
internal sealed class PostSources(
    StorageClient storage,
    TimelineClient timelines,
    RenderingServiceClient rendering,
    AccountDirectory accounts,
    DocumentCollection<SiteRestore> restores,
    IOptions<SiteOptions> site
)
{
    /// <summary>
    /// Null if Storage lacks the article, or has only let it expire, which says nothing against its posts.
    /// </summary>
    public async Task<ArticleState?> FindAsync(string id, CancellationToken cancellation)
    {
        var story = await ReadAsync(storage.FindStateAsync(id, cancellation).OrNullIfMissingAsync());
        return story is null || story.Article.IsExpired() || story.Article.Id != id ? null : story;
    }

    public async Task<ArticleTimeline?> FindTimelineAsync(string id, CancellationToken cancellation) =>
        (await ReadAsync(timelines.ListAsync([id], cancellation).RequireAsync())).FirstOrDefault();

    /// <summary>The time of the site's last restore, unless the account was there already and kept its posts.</summary>
    public async Task<DateTimeOffset?> FindRestoreBeforeAsync(DateTimeOffset connected, CancellationToken cancellation)
    {
        var restore = await restores.FindAsync(SiteRestore.OnlyId, cancellation);
        return restore?.Time <= connected ? restore.Time : null;
    }

    public Task<SocialBrief> CreateBriefAsync(Article article, CancellationToken cancellation) =>
        ReadAsync(rendering.CreateBriefAsync(article, cancellation).RequireAsync());

    public async Task<bool> HasKilledPictureAsync(SocialPost post, CancellationToken cancellation)
    {
        foreach (var id in post.PictureIds)
            if (
                (await ReadAsync(storage.Media.FindAsync(id, cancellation))).Problem?.Status
                == StatusCodes.Status410Gone
            )
                return true;
        return false;
    }

    /// <summary>
    /// Whether an account that would have posted the article has been searched for the posts that a restore lost.
    /// </summary>
    public async Task<bool> WouldBeFoundAsync(Article article, CancellationToken cancellation) =>
        (await accounts.ListAsync(null, cancellation)).Exists(account =>
            account.UnknownUntil is null && account.Since <= account.Restored && account.Takes(article, site.Value)
        );

    public string ComposeText(SocialPost post, SocialAccount account, SocialBrief brief) =>
        account
            .CreateWriter()
            .LeaveRoomFor(post.Warning)
            .Compose(brief, post.Text, account.GetLink(post.ArticleId, site.Value, brief));

    public async Task<OutgoingPost> ComposeAsync(
        SocialPost post,
        SocialAccount account,
        SocialBrief brief,
        CancellationToken cancellation
    )
    {
        PostPicture? picture = null;
        if (
            brief.PicturePath is { } path
            && await ReadAsync(storage.Media.ReadRenditionAsync(path, cancellation)) is { } file
        )
            picture = new(SocialAccount.Hash(path, brief.PictureAlt), file, "image/jpeg", brief.PictureAlt);
        PostPicture? icon = null;
        if (
            await ReadAsync(rendering.ReadFileAsync(brief.IconPath, cancellation).RequireAsync()) is { Length: > 0 } png
        )
            icon = new(brief.IconPath, png, "image/png", site.Value.Name);
        var link = account.GetLink(post.ArticleId, site.Value, brief);
        return new(ComposeText(post, account, brief), link, brief, picture, icon) { Warning = post.Warning };
    }

    private static async Task<T> ReadAsync<T>(Task<T> call)
    {
        try
        {
            return await call;
        }
        catch (OutageException outage)
        {
            throw new NetworkException(NetworkFault.Rejected, outage.Message);
        }
    }
}
