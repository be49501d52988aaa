using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Comments;

/// <summary>Finds articles for editors, and applies their section limit to them.</summary>
internal sealed class DeskReach(RenderingServiceClient rendering, IOptions<SiteOptions> site)
{
    public const int PageSize = 50;

    /// <summary>The records of one read. One beyond the page tells that there is a next page.</summary>
    public const int BatchSize = PageSize + 1;

    // A caller with a narrow limit gets a shorter page instead of a long wait.
    private const int MaxBatches = 20;

    /// <summary>
    /// Whether a caller may see the records of an article. One without an article needs all sections.
    /// </summary>
    public bool Includes(string? sections, CommentedArticle? article) =>
        sections is null
        || (
            article is not null
            && SectionLimit.Includes(sections, site.Value.GetTaxonomy().ResolveSectionPath(article.Section))
        );

    /// <summary>Status 404: readers never had the article, or it is erased. 403: it is beyond the limit.</summary>
    public async Task<Result<CommentedArticle>> FindAsync(string id, string? sections)
    {
        var found = await FindAllAsync([id]);
        if (found.GetValueOrDefault(id) is not { IsErased: false } article)
            return new Problem("There is no such article, or it was never published.", StatusCodes.Status404NotFound);
        return Includes(sections, article) ? article : SectionLimit.DescribeRefusal(sections!);
    }

    public async Task<Dictionary<string, CommentedArticle>> FindAllAsync(IEnumerable<string?> ids) =>
        ids.OfType<string>().ToList() is [_, ..] some
            ? await rendering.FindCommentedAsync(some, default).RequireAsync()
            : [];

    /// <summary>Reads records until those within a limit fill a page.</summary>
    /// <param name="read">Reads <see cref="BatchSize"/> records after a key.</param>
    /// <param name="getKey">The key by which they are sorted.</param>
    /// <param name="after">The key of the last record of the page before.</param>
    /// <param name="sections">The caller's limit.</param>
    public async Task<DeskPage<T>> ReadPageAsync<T>(
        Func<string?, Task<IReadOnlyList<T>>> read,
        Func<T, string?> getKey,
        string? after,
        string? sections,
        int limit
    )
        where T : IReaderRecord
    {
        var items = new List<(T, CommentedArticle?)>();
        for (var batches = 0; batches < MaxBatches; batches++)
        {
            var batch = await read(after);
            var articles = await FindAllAsync(batch.Select(record => record.ArticleId));
            foreach (var record in batch)
            {
                if (items.Count == limit)
                    return new DeskPage<T>(items, after);
                after = getKey(record);
                var article = articles.GetValueOrDefault(record.ArticleId ?? "");
                if (Includes(sections, article))
                    items.Add((record, article));
            }
            if (batch.Count < BatchSize)
                return new DeskPage<T>(items, null);
        }
        return new DeskPage<T>(items, (await read(after)).Count > 0 ? after : null);
    }
}
