using Broadsheet.Hosting.Modules;

namespace Broadsheet.Social.Posts;

/// <summary>
/// Drops the editors' texts of erased articles. The ids stay, because posts may still have to be deleted.
/// </summary>
internal sealed class SocialEraser(SocialPostStore posts) : ModuleEraser
{
    public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        foreach (var post in await posts.ListAsync(erasure.ArticleIds, cancellation))
            await posts.Records.RedactAsync(post.Id, known => known with { Text = null, Error = null }, cancellation);
        return [];
    }

    public override async Task RemovePictureAsync(string id, bool isDeleted, CancellationToken cancellation)
    {
        foreach (var post in await posts.ListShowingAsync(id, cancellation))
            await posts.WakeAsync(post, known => known, isRemoval: true);
    }
}
