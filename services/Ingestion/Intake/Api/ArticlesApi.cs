using System.Globalization;
using Broadsheet.Api;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Endpoints for articles: send them and follow their progress.</summary>
internal static class ArticlesApi
{
    /// <summary>The field of an <see cref="ArticleState"/> that is its ETag.</summary>
    public const string VersionField = "article.version";

    /// <summary>The parameter that <see cref="PendingArticle.MarkImport"/> reads.</summary>
    public static readonly ApiParameter ImportParameter = new(
        "import",
        "With `true`, new articles count as imported, and go to social accounts only by choice."
    )
    {
        IsBoolean = true,
    };

    private static readonly ApiParameter DraftedParameter = new(
        "drafted",
        "The time at which a new article was begun (RFC 3339). If that is after the site's last restore, its Telegram "
            + "post does not wait for an editor. Not for NDJSON."
    );

    public static void MapArticles(this RouteGroupBuilder api)
    {
        api.MapPost("/articles", PostAsync)
            .AllowDiskReserve()
            .Declare(SectionReach.Handler, EndpointEffect.Private)
            .Accepts<ArticleRequest>(
                "application/json",
                ArticleFile.LinesMediaType,
                "application/ndjson",
                "application/jsonl"
            )
            .WithSummary("Publish or correct an article, or many: one per line as application/x-ndjson")
            .WithDescription(
                "The same `guid` is the same article, and posting it again replaces it as a whole; `cleared` lists the "
                    + "fields that were left out. Status 202 means that it is accepted: `GET /api/articles/{id}` shows "
                    + "when it is stored and visible. The guid or text of a killed article gets 409. NDJSON gets "
                    + "status 200 and a result for each line."
            )
            .WithMetadata(ImportParameter, DraftedParameter)
            .Versioned(VersionField)
            .WithMetadata(ApiParameter.IfNoneMatch)
            .Produces<AcceptedArticle>(202)
            .Produces<ArticleState>(200)
            .ProducesProblem(400)
            .ProducesProblem(409)
            .ProducesProblem(413)
            .ProducesProblem(415)
            .ProducesProblem(422);
        api.MapPut("/articles/{id}", PutAsync)
            .WithMetadata(ApiParameter.IfNoneMatch)
            .AllowDiskReserve()
            .Accepts<ArticleRequest>("application/json")
            .WithSummary("Replace a stored article as a whole; If-Match rejects the change if a newer version exists")
            .WithDescription(
                "It responds once the article is stored. Fields that you leave out are cleared, but notes for readers "
                    + "stay. With an `embargo`, the new text of a public article becomes a scheduled change."
            )
            .Versioned(VersionField)
            .Produces<ArticleState>()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(412);
        api.MapGet("/articles/{id}", GetAsync)
            .SendsETag(field: null)
            .WithSummary("Read an article with its state, version and receipts")
            .WithDescription(
                "The times `received`, `stored`, `indexed` and `visible` show its progress, and `waiting` counts "
                    + "changes that are not stored yet. It also reads items in review. An erased article gets 404. By "
                    + "default `received` and `changes` expire 90 days after the article's last change, and `indexed` "
                    + "and `visible` then both show the later of their times."
            )
            .ProducesProblem(404);
    }

    private static async Task<IResult> PostAsync(
        HttpRequest request,
        ArticleIntake intake,
        IAcceptanceStore store,
        IOptions<SiteOptions> site,
        IOptions<IngestionOptions> options,
        TimeProvider time
    )
    {
        // With a version, the article is changed at once.
        if (request.Headers.IfMatch.Count > 0 && RequestActor.IsReviewed(request))
            return RightsFilter.NeedsReview.ToHttpResult();
        if (ArticleLinesApi.IsLinesRequest(request))
            return await ArticleLinesApi.AcceptLinesAsync(request, intake, store, site, options, time);
        var sent = await ReadAsync(request, site.Value);
        var pending = sent.Then(article =>
            PendingArticleFactory.Create(
                article,
                RequestActor.GetName(request),
                RequestActor.GetPolicy(request),
                site.Value,
                options.Value,
                time.Now()
            )
        );
        if (!pending.Ok)
            return pending.Problem.ToHttpResult();
        var stated = pending.Value with { IsFromPerson = RequestActor.IsSignedInPerson(request) };
        if (request.Query[DraftedParameter.Name] is [{ } text])
        {
            if (
                !DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at)
            )
                return new Problem("drafted: give a time like 2026-05-03T12:00:00Z.").ToHttpResult();
            stated = stated with { Origin = (stated.Origin ?? new()) with { Drafted = at } };
        }
        return await ArticleStatement.AcceptAsync(request, sent.Value!, stated);
    }

    private static async Task<IResult> PutAsync(
        string id,
        HttpRequest request,
        ArticleEditSender sender,
        IOptions<SiteOptions> site
    )
    {
        var sent = await ReadAsync(request, site.Value);
        return sent.Ok ? await sender.ReplaceAsync(id, request, sent.Value) : sent.Problem.ToHttpResult();
    }

    private static async Task<Result<ArticleRequest>> ReadAsync(HttpRequest request, SiteOptions site) =>
        (await RequestBody.ReadBytesAsync(request)).Then(body => ArticleStatement.Parse(request, body, site.TimeZone));

    private static async Task<Results<Ok<ArticleReceipts>, ProblemHttpResult>> GetAsync(
        string id,
        HttpResponse response,
        IAcceptanceStore store,
        StorageClient storage,
        PendingWrites pending,
        ReviewDesk desk,
        ChangeLog changes,
        PictureRules rules,
        IOptions<SiteOptions> site,
        CancellationToken cancellation
    )
    {
        // If a write is late, the response counts it under waiting.
        await pending.WaitForArticleAsync(id, cancellation);
        var item = await desk.FindAsync(id, cancellation);
        var sent = item?.Pending is { } copy ? ArticleDocument.FromArticle(copy.Article) : null;
        var sentChanges = item?.Pending?.Changes is [_, ..] listed ? listed : null;
        var receipts = await store.FindAsync(id, cancellation);
        if (receipts?.Version == Erasure.Version && sent is null)
            return TypedResults.Problem(
                $"Article {id} was removed for good.",
                statusCode: StatusCodes.Status404NotFound
            );
        if (receipts is null or { Version: Erasure.Version })
            return sent is null
                ? ApiProblems.ArticleNotFound(id)
                : TypedResults.Ok(
                    new ArticleReceipts(id, 0, 0, item!.Since, null, null, null, null, null, null)
                    {
                        State = item.State,
                        By = item.Pending!.Origin?.By,
                        Review = ReviewReport.Create(item),
                        Changes = sentChanges,
                        Article = sent,
                    }
                );
        // Storage may have a newer version than the receipts. While it is down, they are the whole response.
        var state =
            receipts.Version > 0 ? await storage.FindStateAsync(id, cancellation).OrNullIfUnavailableAsync() : null;
        var version = Math.Max(receipts.Version, state?.Article.Version ?? 0);
        var path = state?.Article.Path ?? receipts.Path;
        if (state is not null)
            response.Headers.ETag = EntityVersion.ToTag(state.Article.Version);
        return TypedResults.Ok(
            new ArticleReceipts(
                id,
                version,
                await store.CountWaitingAsync(id, cancellation),
                receipts.Received,
                state?.Stored ?? receipts.Stored,
                version > 0 && receipts.Indexed.Version >= version ? receipts.Indexed.At : null,
                version > 0 && receipts.Visible.Version >= version ? receipts.Visible.At : null,
                path,
                path is not null ? site.Value.AddressOf(path) : null,
                receipts.PartOf
            )
            {
                State = state?.State,
                By = state?.By,
                Note = state?.Note,
                IsKeptByDesk = state?.IsKeptByDesk,
                Proposals = state?.Proposals,
                EndedMedia =
                    state is not null
                    && ArticlePictures.ListMediaIds(state.Article).Distinct().Where(rules.HasEnded).ToList()
                        is [_, ..] ended
                        ? ended
                        : null,
                Plans = state?.Plans,
                StoppedPlans = state?.StoppedPlans,
                IsWithdrawnBySource = state?.IsWithdrawnBySource,
                Expires = state?.Article.Expires,
                TextVersion = state?.TextVersion,
                IsUnreleased = state is { WasPublic: false } ? true : null,
                TableIds = state?.Article.TableIds,
                ChangeIds = state?.ChangeIds,
                OriginalChange = await FindOriginalChangeAsync(state?.Article, storage, cancellation),
                Pin = state?.Article.Pin,
                PinnedUntil = state?.Article.PinnedUntil,
                Kill = state?.Article.Kill,
                Review =
                    item is { IsSuperseded: false } && ReviewReport.Create(item) is { } review
                        ? review with
                        {
                            Article = sent,
                            Changes = sentChanges,
                            Difference = state is null
                                ? null
                                : await CompareAsync(item.Pending!.Article, storage, cancellation),
                        }
                        : null,
                Changes = await changes.FindAsync(id, receipts.Fingerprint, cancellation),
                Article = state is null ? null : ArticleDocument.FromArticle(state.Article),
            }
        );
    }

    private static async Task<string?> FindOriginalChangeAsync(
        Article? article,
        StorageClient storage,
        CancellationToken cancellation
    )
    {
        if (article?.TranslationOf is not { } link)
            return null;
        var original = await storage.FindStateAsync(link.Id, cancellation).OrNullIfMissingAsync();
        return link.FindChange(original?.State, original?.TextVersion)
            ?? OriginalLink.FindRestriction(article, original?.Article);
    }

    // Null if Storage would refuse the copy.
    private static async Task<VersionDifference?> CompareAsync(
        Article copy,
        StorageClient storage,
        CancellationToken cancellation
    )
    {
        var preview = await storage.PreviewEditAsync(copy.Id, new() { Version = 0, Article = copy }, cancellation);
        return preview.Ok ? preview.Value.Difference : null;
    }

    /// <summary>The answer for an accepted article, with the addresses to follow it.</summary>
    public static AcceptedArticle ToAcceptedArticle(string id, SiteOptions site) =>
        new(id, site.AddressOf($"/articles/{id}"), site.AddressOf($"/api/articles/{id}"));
}
