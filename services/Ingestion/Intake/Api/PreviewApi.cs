using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Clients.Storage;
using Broadsheet.Content.Articles;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// The dry run of <c>POST</c> and <c>PUT</c>. It stores nothing and fetches nothing from other sites.
/// </summary>
internal sealed class PreviewApi(
    StorageClient storage,
    PictureAttacher pictures,
    IOptions<SiteOptions> site,
    IOptions<IngestionOptions> options,
    TimeProvider time
)
{
    private const string NotFetched = "Pictures from other sites are missing in a preview. Publishing fetches them.";

    public static void Map(RouteGroupBuilder api) =>
        api.MapPost("/preview", (HttpRequest request, PreviewApi previews) => previews.RespondAsync(request))
            .AllowDiskReserve()
            .ChangesNothing()
            .RequireScope(KeyScope.Read, alternative: KeyScope.Write)
            .Accepts<ArticleRequest>("application/json")
            .WithSummary("Preview an article as it would be published; nothing is stored")
            .WithDescription(
                "The response has the cleaned `article` with its path, and `changes` and `notice` say what sanitising "
                    + "removed. Nothing is fetched, so new pictures from other sites are missing."
            )
            .WithMetadata(
                new ApiParameter(
                    "id",
                    "The id of a stored article, to preview a `PUT` to it. The response then has the `difference` "
                        + "from the current version, so the key needs the scope `read`."
                )
            )
            .Produces<ArticlePreview>()
            .ProducesProblem(400)
            .ProducesProblem(404);

    private async Task<IResult> RespondAsync(HttpRequest request)
    {
        var cancellation = request.HttpContext.RequestAborted;
        var sent = (await RequestBody.ReadBytesAsync(request)).Then(body =>
            ArticleStatement.Parse(request, body, site.Value.TimeZone)
        );
        if (!sent.Ok)
            return sent.Problem.ToHttpResult();
        var preview = request.Query["id"].ToString() is { Length: > 0 } id
            ? await PreviewEditAsync(id, sent.Value, request, cancellation)
            : await PreviewNewAsync(sent.Value, cancellation);
        if (!preview.Ok)
            return preview.Problem.ToHttpResult();
        return TypedResults.Ok(
            preview.Value with
            {
                Notice = ChangeReport.JoinNotices(
                    preview.Value.Notice,
                    PictureAttacher.LacksCopies(preview.Value.Article) ? NotFetched : null,
                    ArticleNormalizer.DescribeExcessMedia(sent.Value.ToDraft())
                ),
            }
        );
    }

    private async Task<Result<ArticlePreview>> PreviewNewAsync(ArticleRequest sent, CancellationToken cancellation)
    {
        var draft = sent.ToDraft() with { Body = UploadUrls.Resolve(sent.Body, site.Value) };
        var pending = PendingArticleFactory.Create(sent, draft, "", site.Value, options.Value, time.Now());
        if (pending.Value is not { Article: var article })
            return pending.Problem!;
        // A scheduled article is dated by the end of its embargo.
        if (article.Embargo is { } end && end > time.Now())
            article = article with { FirstPublished = end, Updated = end };
        article = ArticleAddress.Assign(article with { Names = [] }, site.Value);
        return await AddPicturesAsync(article, pending.Value.Changes, cancellation);
    }

    private async Task<Result<ArticlePreview>> PreviewEditAsync(
        string id,
        ArticleRequest sent,
        HttpRequest request,
        CancellationToken cancellation
    )
    {
        // The difference shows the stored text, which may not be public.
        if (!RequestActor.MayRead(request))
            return new Problem("id: comparing with a stored article needs the scope read.", 403);
        if (id.Length != 16 || !id.All(char.IsAsciiLetterOrDigit))
            return new Problem("id: give the id of an article, 16 letters and digits.");
        var state = await storage.FindSettledStateAsync(id, cancellation);
        if (state.Value is not { Article: var current })
            return state.Problem!;
        if (RequestActor.GetSections(request) is { } sections && !SectionLimit.Includes(sections, current))
            return SectionLimit.DescribeRefusal(sections);
        var changes = new List<string>();
        var edit = ReadingBudget.Run(options.Value.ReadingBudget, () =>
            ArticlePatch.Replace(current, sent, site.Value, time.Now(), changes)
        );
        if (!edit.Ok)
            return edit.Problem;
        var own = await AddPicturesAsync(edit.Value.Article, changes, cancellation);
        if (!own.Ok)
            return own.Problem;
        var stored = await storage.PreviewEditAsync(
            current.Id,
            edit.Value with
            {
                Article = own.Value.Article,
            },
            cancellation
        );
        return stored.Then<ArticlePreview>(preview =>
            preview with
            {
                Changes = own.Value.Changes,
                Notice = own.Value.Notice,
            }
        );
    }

    private async Task<Result<ArticlePreview>> AddPicturesAsync(
        Article article,
        IReadOnlyList<string> changes,
        CancellationToken cancellation
    )
    {
        var lookup = new MediumLookup(storage.Media, cancellation);
        var report = await ArticlePreviewer.CheckPicturesAsync(article.Pictures, article.Body, lookup);
        if (report.Refusal is not null)
            return report.Refusal;
        var attached = await pictures.AttachStoredAsync(article, lookup);
        return attached.ShouldRetry
            ? MediaClient.Unavailable
            : new ArticlePreview
            {
                Article = attached.Article,
                Changes = [.. changes, .. attached.Changes],
                Notice = report.Notice,
            };
    }
}
