using Broadsheet.Contracts;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Terms;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Recordings.Conversions;

namespace Broadsheet.Storage.Media;

/// <summary>Internal endpoints that tell Ingestion's media library about pictures.</summary>
internal static class MediumRoutes
{
    private const int PreviewWidth = 960;

    public static void MapLibrary(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/articles/media", (IMediaStore store, CancellationToken cancellation) =>
            store.ListAsync(cancellation)
        );
        routes.MapPost("/articles/media/statuses", ListStatusesAsync);
        routes.MapGet($"/articles/media/{MediaRoutes.Id}/uses", ListUsesAsync);
        routes.MapGet($"/articles/media/{MediaRoutes.Id}/preview", GetPreviewAsync);
    }

    private static async Task<List<MediumStatus>> ListStatusesAsync(
        string[] ids,
        IMediaStore store,
        PlaybackReader playbacks,
        PictureRules rules,
        IArticleStore articles,
        CancellationToken cancellation
    )
    {
        var wanted = ids.Where(Rendition.IsMediumId).ToList();
        var withdrawn = await articles.MediumUses.FilterWithdrawnAsync(wanted, cancellation);
        var recordings = await playbacks.FindStatusesAsync(wanted, cancellation);
        var pictures = await store.FindAllAsync([.. wanted.Except(recordings.Keys)], cancellation);
        return wanted.ConvertAll(id =>
        {
            var status = recordings.GetValueOrDefault(id) ?? new(id, pictures.ContainsKey(id), IsWithdrawn: false);
            return status with { IsWithdrawn = withdrawn.Contains(id) && !rules.IsOnPublicPage(id) };
        });
    }

    // One more than are listed, so that the caller can tell whether there are more.
    private static async Task<List<MediumUse>> ListUsesAsync(
        string id,
        IArticleStore articles,
        ILivePostStore posts,
        CancellationToken cancellation,
        bool all = false
    )
    {
        var inPosts = (await posts.FindByMediumAsync(id, cancellation)).ToLookup(stored => stored.Post.ArticleId);
        var users = await articles.FindByMediumAsync(id, cancellation, all ? int.MaxValue : MediumUse.MostListed + 1);
        var blogs = await articles.FindAllAsync([.. inPosts.Select(blog => blog.Key)], cancellation);
        return
        [
            .. users
                .UnionBy(blogs, stored => stored.Id)
                .Select(stored => stored.Article)
                .OrderByDescending(article => article.FirstPublished)
                .ThenBy(article => article.Id, StringComparer.Ordinal)
                .Select(article => new MediumUse
                {
                    ArticleId = article.Id,
                    Headline = article.Headline,
                    Section = SectionLimit.ToPath(article.Section),
                    Status = article.Status,
                    FirstPublished = article.FirstPublished,
                    Picture = article
                        .Pictures.Concat(article.Videos.Select(video => video.Still))
                        .Concat(inPosts[article.Id].SelectMany(stored => stored.Post.Pictures))
                        .FirstOrDefault(picture => picture?.MediaId == id),
                }),
        ];
    }

    // Editors must also see the pictures that readers may not.
    private static async Task<IResult> GetPreviewAsync(
        string id,
        IMediaStore store,
        RenditionService renditions,
        CancellationToken cancellation
    )
    {
        if (await store.FindAsync(id, cancellation) is { } medium)
        {
            var widths = Rendition.GetWidths(medium.Width, medium.Height, AspectRatio.Original);
            var rendition = new Rendition(AspectRatio.Original, widths.Last(width => width <= PreviewWidth), "jpg");
            if (await renditions.CreateRenditionAsync(medium, rendition, "library", cancellation) is { } content)
                return Results.Bytes(content, rendition.MediaType);
        }
        return Results.Problem($"There is no picture {id}.", statusCode: StatusCodes.Status404NotFound);
    }
}
