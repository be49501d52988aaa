using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Moves the articles of a renamed or merged term, one page for each request. The caller keeps the cursor, and a page
/// that is repeated changes nothing.
/// </summary>
internal static class RefileRoutes
{
    private const int PageSize = 200;

    // Articles that are being written have a time of storing a little before the present.
    private static readonly TimeSpan Overlap = TimeSpan.FromSeconds(10);

    // The passes in their order. The filter index finds most articles at once, those that readers see first before
    // the others. It lacks the articles of earlier releases, and other spellings of a topic or an author.
    private enum Pass
    {
        Indexed,
        Unindexed,
        All,
    }

    public static void MapRefiling(this IEndpointRouteBuilder routes) =>
        routes.MapPost(RefileRequest.Path, RefileAsync).ExcludeFromDescription();

    private static async Task<IResult> RefileAsync(
        RefileRequest request,
        IArticleStore store,
        ArticleEditor editor,
        IOptions<SiteOptions> site,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        var taxonomy = site.Value.GetTaxonomy();
        if (!taxonomy.Resolve(request.Kind, request.From).SequenceEqual(request.To))
            return TypedResults.Problem("The article store has not received the new name yet.", statusCode: 409);
        var (pass, position, began) = ParseCursor(request.Cursor, time.Now() - Overlap);
        var page = await (
            pass == Pass.All
                ? store.ListAsync(ArticleSubset.All, position, PageSize, time.Now(), cancellation)
                : store.FilterIndex.ListAsync(GetFilterKey(request, pass), position, PageSize, cancellation)
        );
        // All at once, so that the store and the bus batch them.
        var results = await Task.WhenAll(
            page.Where(stored => !ReferenceEquals(taxonomy.Refile(stored.Article), stored.Article))
                .Select(stored => editor.ExecuteAsync(stored.Id, new ArticleCommand.Refile(), cancellation))
        );
        var moved = results.Count(result => result.Value is var (before, after) && !ReferenceEquals(before, after));
        var isAtEnd = pass == Pass.All && page.Count < PageSize;
        if (page.Count == PageSize)
            position = position with { StoredAt = page[^1].StoredAt, Id = page[^1].Id };
        else if (pass == Pass.Indexed)
            (pass, position) = (Pass.Unindexed, new(DateTimeOffset.UnixEpoch, "", IsNewestFirst: false));
        else
        {
            // The index has every spelling of a section, so only the articles that arrived meanwhile are left.
            var since =
                isAtEnd ? time.Now() - Overlap
                : request.Kind == TermKind.Section ? began
                : DateTimeOffset.UnixEpoch;
            (pass, position) = (Pass.All, new(since, "", IsNewestFirst: false));
        }
        var cursor = $"{pass} {began.ToUnixTimeMilliseconds()} {position.ToCursor()}";
        return TypedResults.Ok(new RefileProgress(page.Count, moved, cursor, isAtEnd));
    }

    private static (Pass Pass, ListPosition Position, DateTimeOffset Began) ParseCursor(
        string? cursor,
        DateTimeOffset now
    ) =>
        cursor?.Split(' ') is [var name, var digits, var place]
        && Enum.TryParse<Pass>(name, out var pass)
        && long.TryParse(digits, out var began)
        && ListPosition.Parse(place, isNewestFirst: pass == Pass.Indexed) is { } position
            ? (pass, position, DateTimeOffset.FromUnixTimeMilliseconds(began))
            : (Pass.Indexed, new(DateTimeOffset.MaxValue, "", IsNewestFirst: true), now);

    private static long GetFilterKey(RefileRequest request, Pass pass) =>
        pass == Pass.Unindexed
            ? FilterKey.Missing
            : FilterKey.ForTerms([
                request.Kind switch
                {
                    TermKind.Section => "section:" + SectionLimit.ToPath(request.From),
                    TermKind.Topic => "topic:" + request.From[0],
                    _ => "author:" + request.From[0],
                },
            ])[0];
}
