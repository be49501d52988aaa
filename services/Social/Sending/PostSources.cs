using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Site;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Networks;
using Broadsheet.Social.Posts;
using Microsoft.Extensions.Options;

namespace Broadsheet.Social.Sending;

/// <summary>
/// Reads what a post needs from Storage and Rendering. An outage fails that post, which is tried again.
/// </summary>
internal sealed class PostSources(StorageClient storage, RenderingServiceClient rendering, IOptions<SiteOptions> site)
{
    /// <summary>
    /// Null if Storage lacks the article, or has only let it expire, which says nothing against its posts.
    /// </summary>
    public async Task<ArticleState?> FindAsync(string id, CancellationToken cancellation)
    {
        var found = await storage.FindStateAsync(id, cancellation);
        if (found.Problem?.Status == StatusCodes.Status404NotFound)
            return null;
        var story = Require(found);
        return story.Article.IsExpired() || story.Article.Id != id ? null : story;
    }

    public async Task<SocialBrief> CreateBriefAsync(Article article, CancellationToken cancellation) =>
        Require(await rendering.CreateBriefAsync(article, cancellation));

    public async Task<bool> HasKilledPictureAsync(SocialPost post, CancellationToken cancellation)
    {
        foreach (var id in post.PictureIds)
            if ((await storage.Media.FindAsync(id, cancellation)).Problem?.Status == StatusCodes.Status410Gone)
                return true;
        return false;
    }

    public string ComposeText(SocialPost post, SocialAccount account, SocialBrief brief) =>
        account.CreateWriter().Compose(brief, post.Text, account.GetLink(post.ArticleId, site.Value, brief));

    public async Task<OutgoingPost> ComposeAsync(
        SocialPost post,
        SocialAccount account,
        SocialBrief brief,
        CancellationToken cancellation
    )
    {
        PostPicture? picture = null;
        if (brief.PicturePath is { } path && await storage.Media.ReadRenditionAsync(path, cancellation) is { } file)
            picture = new(SocialAccount.Hash(path, brief.PictureAlt), file, "image/jpeg", brief.PictureAlt);
        PostPicture? icon = null;
        if (Require(await rendering.ReadFileAsync(brief.IconPath, cancellation)) is { Length: > 0 } png)
            icon = new(brief.IconPath, png, "image/png", site.Value.Name);
        var link = account.GetLink(post.ArticleId, site.Value, brief);
        return new(ComposeText(post, account, brief), link, brief, picture, icon);
    }

    private static T Require<T>(Result<T> result)
        where T : class => result.Value ?? throw new NetworkException(NetworkFault.Rejected, result.Problem!.Detail);
}
