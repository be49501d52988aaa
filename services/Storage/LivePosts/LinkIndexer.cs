using Broadsheet.Contracts;

namespace Broadsheet.Storage.LivePosts;

/// <summary>Notes the uploads that posts of earlier releases link to, so that a takedown reaches them too.</summary>
internal static class LinkIndexer
{
    private const int PageSize = 500;

    public static async Task IndexAsync(ILivePostStore posts, string articleId, CancellationToken cancellation)
    {
        var page = await posts.ListAsync(articleId, null, PageSize, cancellation);
        while (page.Count > 0)
        {
            // A writer who is first notes the links itself.
            foreach (var stored in page.Where(stored => stored.Documents is null))
                if (LinkedDocument.FromIds(LinkedDocument.ListIds(stored.Post.Body)) is { } links)
                    await posts.SaveAsync(stored with { Documents = links }, stored.Post.Revision, cancellation);
            page = await posts.ListAsync(articleId, page[^1], PageSize, cancellation);
        }
    }
}
