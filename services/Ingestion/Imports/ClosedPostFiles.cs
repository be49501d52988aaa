using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Withholds the missing files of posts that this site has taken down or restricted since their import. The export
/// still calls those posts public, so their files would come back at their old URLs.
/// </summary>
internal sealed class ClosedPostFiles(ImportStore store, StorageClient storage)
{
    // Another post, in a later batch, may have the same file.
    private readonly HashSet<string> withheld = [];

    public async Task MarkAsync(string jobId, IReadOnlyList<ImportPost> posts, CancellationToken cancellation)
    {
        var media = await store.FindMediaAsync(jobId, posts.SelectMany(post => post.Media), cancellation);
        var missing = media.Values.Where(file => file.Stored is null).ToDictionary(file => file.Url);
        foreach (var post in posts.Where(post => !post.IsPage() && post.Media.Any(missing.ContainsKey)))
            if (await IsClosedAsync(post, cancellation))
                withheld.UnionWith(post.Media);
        await store.SetMediaAsync(
            missing.Values.Select(file => file with { IsWithheld = withheld.Contains(file.Url) }),
            cancellation
        );
    }

    private async Task<bool> IsClosedAsync(ImportPost post, CancellationToken cancellation)
    {
        var state = await storage.FindStateAsync(post.Article.Id, cancellation).CatchOutageAsync();
        if (!state.Ok)
            return state.Problem.IsErased || state.Problem.Status != StatusCodes.Status404NotFound;
        var article = state.Value.Article;
        // The files of a post that the export keeps from the public get no old URLs anyway.
        return article.Kill is not null
            || post.IsFree() && article is not { Status: ArticleStatus.Published, RestrictedTo: null, Embargo: null };
    }
}
