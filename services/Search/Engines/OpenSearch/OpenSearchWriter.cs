using Broadsheet.Contracts;
using Broadsheet.Search.Indexing;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Writes articles into one index, safely beside other processes. A withdrawn article stays as a document, because
/// OpenSearch forgets the version of a deleted one after a minute (<c>index.gc_deletes</c>).
/// </summary>
internal sealed class OpenSearchWriter(OpenSearchClient client, BulkWriter bulk)
{
    /// <summary>See <see cref="ISearchEngine.WriteAsync"/>.</summary>
    public async Task<IReadOnlyList<WriteResult>> WriteAsync(
        string alias,
        IReadOnlyList<Article> articles,
        bool rewrite,
        CancellationToken cancellation
    )
    {
        var results = new WriteResult[articles.Count];
        var operations = new List<(int Place, BulkOperation Operation)>();
        foreach (var (place, article) in articles.Index())
        {
            try
            {
                if (article.Kind == ArticleKind.Live || article.IsErased())
                    results[place] = await WriteLiveBlogAsync(alias, article.Id, article, [], rewrite, cancellation);
                else
                    operations.Add((place, CreateOperation(article, [], rewrite)));
            }
            catch (Exception exception)
                when (exception is not EngineUnavailableException and not OperationCanceledException)
            {
                // An article that cannot be analysed must not stop the others.
                results[place] = new(0, false, exception);
            }
        }
        var written = await bulk.WriteAsync(alias, [.. operations.Select(write => write.Operation)], cancellation);
        var late = new List<int>();
        foreach (var ((place, _), result) in operations.Zip(written))
        {
            results[place] = new(articles[place].Version, result.IsWritten, result.Rejection);
            if (result is { IsWritten: false, Rejection: null })
                late.Add(place);
        }
        var current = await client.GetAsync("false", late.Select(place => (alias, articles[place].Id)), cancellation);
        foreach (var (place, document) in late.Zip(current))
            results[place] = new(OpenSearchDocument.ReadArticleVersion(document), false);
        return results;
    }

    /// <summary>See <see cref="ISearchEngine.WritePostsAsync"/>.</summary>
    public async Task WritePostsAsync(string alias, IReadOnlyList<LivePost> posts, CancellationToken cancellation)
    {
        foreach (var blog in posts.GroupBy(post => post.ArticleId))
            await WriteLiveBlogAsync(alias, blog.Key, null, [.. blog], rewrite: false, cancellation);
    }

    private static BulkOperation CreateOperation(Article article, IReadOnlyList<LivePost> posts, bool rewrite) =>
        BulkOperation.IfNewer(
            article.Id,
            OpenSearchDocument.GetVersion(article, posts),
            rewrite,
            OpenSearchDocument.Create(article, posts)
        );

    // The posts have a document of their own that cannot be searched, because they may arrive before their live blog
    // and return with it after a withdrawal. Each round reads both documents and corrects one. So whichever process
    // writes last also sees the writes of all others.
    private async Task<WriteResult> WriteLiveBlogAsync(
        string alias,
        string id,
        Article? article,
        IReadOnlyList<LivePost> newPosts,
        bool rewrite,
        CancellationToken cancellation
    )
    {
        var (postsId, isNew) = ("posts:" + id, false);
        while (true)
        {
            var found = await client.GetAsync(
                $"{IndexFields.LiveBlog}.article,{OpenSearchDocument.StateField}",
                [(alias, id), (alias, postsId)],
                cancellation
            );
            var version = OpenSearchDocument.ReadArticleVersion(found[0]);
            var posts = OpenSearchDocument.Read<PostList>(found[1])?.Posts ?? [];
            var merged = IndexedLiveBlog.Merge(posts, newPosts);
            if (version == Erasure.Version)
            {
                if (found[1] is not null)
                    await bulk.WriteAsync(
                        alias,
                        new BulkOperation("delete", new() { ["_id"] = postsId }, null),
                        cancellation
                    );
                return new(version, isNew);
            }
            if (!merged.SequenceEqual(posts))
            {
                var source = OpenSearchDocument.CreateState(new PostList(merged));
                await bulk.WriteAsync(alias, BulkOperation.IfUnchanged(postsId, found[1], source), cancellation);
            }
            else if (article is not null && (article.Version > version || (rewrite && article.Version == version)))
            {
                isNew |= await bulk.WriteAsync(alias, CreateOperation(article, posts, rewrite), cancellation);
                rewrite = false;
            }
            else if (
                OpenSearchDocument.Read<IndexedLiveBlog>(found[0], IndexFields.LiveBlog)?.Article is { } indexed
                && OpenSearchDocument.GetVersion(indexed, posts) > (long)found[0]!["_version"]!
            )
                await bulk.WriteAsync(alias, CreateOperation(indexed, posts, rewrite: false), cancellation);
            else
                return new(version, isNew);
        }
    }

    private sealed record PostList(IReadOnlyList<LivePost> Posts);
}
