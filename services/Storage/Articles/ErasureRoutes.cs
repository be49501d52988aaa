using Broadsheet.Contracts;
using Broadsheet.Storage.LivePosts;

namespace Broadsheet.Storage.Articles;

/// <summary>Internal endpoints with which Ingestion finds the samples and erases articles.</summary>
internal static class ErasureRoutes
{
    public static void MapErasure(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/articles/samples", ListSamplesAsync);
        routes.MapGet("/articles/{id:length(16)}/erasure", GetScopeAsync);
        routes.MapPost("/articles/{id:length(16)}/erasure", EraseAsync);
        routes.MapDelete("/articles/media/{id:length(32)}", async (string id, ArticleEraser eraser) =>
            await eraser.DeleteUnusedAsync(id, CancellationToken.None)
                ? Results.NoContent()
                : Results.Problem("An article has this file, or had it in an earlier version.", statusCode: 409)
        );
    }

    /// <summary>
    /// Makes endpoints with the parameter <c>id</c> respond for an erased article as for an unknown one, but with
    /// <see cref="Erasure.Header"/>.
    /// </summary>
    public static RouteGroupBuilder HideErased(this RouteGroupBuilder group) =>
        group.AddEndpointFilter(
            async (invocation, next) =>
            {
                var context = invocation.HttpContext;
                var id = (string)context.GetRouteValue("id")!;
                var store = context.RequestServices.GetRequiredService<IArticleStore>();
                if ((await store.FindAsync(id, context.RequestAborted))?.Article.IsErased() != true)
                    return await next(invocation);
                context.Response.Headers[Erasure.Header] = "true";
                return ArticleHistory.NotFound(id);
            }
        );

    // Also of an article that is erased already, so that an erasure can be repeated.
    private static async Task<IResult> GetScopeAsync(
        string id,
        ArticleEditor editor,
        ArticleEraser eraser,
        CancellationToken cancellation
    ) =>
        await editor.FindAsync(id, cancellation) switch
        {
            null => ArticleHistory.NotFound(id),
            { Article: { Version: Erasure.Version, Kill: null } } => ArticleHistory.NotFound(id),
            { Article.Kill: null } => DeskRoutes.ToResult(Tombstones.DescribeNotKilled(id)),
            var killed => TypedResults.Ok(
                new ErasureScope(
                    killed.Id,
                    killed.Article.Version,
                    [.. killed.Copies],
                    await eraser.ListMediaAsync(killed.Id, cancellation)
                )
            ),
        };

    private static async Task<IResult> EraseAsync(
        string id,
        ErasureOrder order,
        ArticleEraser eraser,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        var erased = await eraser.EraseAsync(id, order, cancellation);
        return erased.Ok
            ? TypedResults.Ok(DeskRoutes.ToState(erased.Value, time.Now()))
            : DeskRoutes.ToResult(erased.Problem);
    }

    // Those of the ids that the sample loader stored. Somebody may have sent an article of their own with such an id.
    private static async Task<List<StoredSample>> ListSamplesAsync(
        string[] ids,
        IArticleStore store,
        ILivePostStore posts,
        ArticleEraser eraser,
        CancellationToken cancellation
    )
    {
        var samples = new List<StoredSample>();
        foreach (var stored in await store.FindAllAsync(ids, cancellation))
        {
            var isEdited = false;
            if (!stored.Article.IsErased())
            {
                var versions = await store.FindVersionsAsync(stored.Id, cancellation);
                // The first release names no makers.
                if (versions[0].ChangedBy is not (StoredSample.Maker or null))
                    continue;
                isEdited =
                    stored is not { Plans: [], Others: [] }
                    || versions.Any(version => HasEdits(FindLoaded(versions, version), version))
                    || (await posts.ListAsync(stored.Id, null, LivePostRules.MaxPosts, cancellation)).Any(post =>
                        post is { ChangedBy: not StoredSample.Maker, Post.Status: ArticleStatus.Published }
                    );
            }
            samples.Add(
                new(
                    stored.Id,
                    stored.Article.Version,
                    stored.Article.Headline,
                    isEdited,
                    stored.Article.IsErased() && stored.MediaToErase is null,
                    await eraser.ListMediaAsync(stored.Id, cancellation)
                )
            );
        }
        return samples;
    }

    // A picture that is imported late makes another version, so each is compared with the last one of the loader.
    private static Article FindLoaded(IReadOnlyList<StoredArticle> versions, StoredArticle version) =>
        (
            versions.LastOrDefault(other =>
                other.ChangedBy == StoredSample.Maker && other.Article.Version <= version.Article.Version
            ) ?? versions[0]
        ).Article;

    // Taking a sample down, pinning it and linking it to a story add no words. The first release stored DELETE as a
    // withdrawn copy without a maker.
    private static bool HasEdits(Article first, StoredArticle version) =>
        version is not { ChangedBy: null, Article.Status: ArticleStatus.Withdrawn }
        && ArticleMerge.FindChanges(first, version.Article with { Status = first.Status, Story = first.Story }).Count
            > 0;
}
