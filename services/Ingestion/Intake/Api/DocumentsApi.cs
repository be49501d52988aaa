using Broadsheet.Api;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Text;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Site;
using Broadsheet.Text;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Endpoints for documents: formats of agencies, feeds, e-mails, and article pages saved as text or HTML.
/// </summary>
internal static class DocumentsApi
{
    public static void MapDocuments(this RouteGroupBuilder api) =>
        api.MapPost("/documents", PostAsync)
            .AllowDiskReserve()
            .Accepts<string>("text/plain", "text/html", "application/json", "application/xml", "message/rfc822", "*/*")
            .WithSummary("Publish an agency's document, a saved article page, a feed or an e-mail")
            .WithDescription(
                "The format is detected from the content. Agency formats are NewsML 1 and G2, NITF, ninjs, AP Media "
                    + "API, dpa-digitalwires, Ritzau, Europa Press, Jimi, IPTC 7901 and ANPA 1312. It also takes RSS, "
                    + "Atom, JSON Feed, news by e-mail, pages as a browser saves them, and small exports of WordPress "
                    + $"and Ghost. The limit is {ArticleFile.MaxBytes / 1_000_000} MB; send larger exports to `POST "
                    + "/api/imports`.\n\n"
                    + "The same uri or guid is the same article. Cancelled, withheld and expired items leave the site, "
                    + "and `notice` says so if such an order matches no article. A doubtful item gets the state "
                    + "`review`. Articles of the document that cannot be accepted are in `dropped`, each with its "
                    + "reason."
            )
            .WithMetadata(
                new ApiParameter("address", "The URL that the document came from, such as that of a saved HTML page."),
                ArticlesApi.ImportParameter
            )
            .ProducesProblem(400)
            .ProducesProblem(413)
            .ProducesProblem(415)
            .ProducesProblem(422)
            .ProducesProblem(503);

    private static async Task<Results<Accepted<AcceptedDocument>, ProblemHttpResult>> PostAsync(
        HttpRequest request,
        string? address,
        IExportIntake exports,
        ArticleIntake intake,
        DeliveryNotices deliveries,
        AttachedPictures attachedPictures,
        IOptions<SiteOptions> site,
        IOptions<IngestionOptions> options,
        TimeProvider time
    )
    {
        var cancellation = request.HttpContext.RequestAborted;
        var body = await LimitedBody.ReadAsync(
            request,
            ArticleFile.MaxBytes,
            "Refer to pictures and videos by their URL. Send an export of WordPress or Ghost to /api/imports."
        );
        if (body.Ok && Archive.Detect(body.Value) is { } format)
        {
            var export = await exports.AcceptAsync(request, body.Value, format, WebAddress.Resolve(address));
            return export.Ok
                ? TypedResults.Accepted(export.Value.Receipts, export.Value)
                : export.Problem.ToHttpResult();
        }
        var document = ReadingBudget.Run(options.Value.ReadingBudget, () =>
            body.Then(content =>
                    PublicationZone.Assume(site.Value.TimeZone, () =>
                        DocumentReader.Read(content, request.ContentType, WebAddress.Resolve(address), time.GetUtcNow())
                    )
                )
                .Then<AgencyDocument>(read => TakeMark.Join(read))
        );
        if (!document.Ok || document.Value.Items.Count == 0)
            return (document.Problem ?? new Problem(document.Value!.Dropped[0])).ToHttpResult();
        if (RejectDropped(request, document.Value.Dropped) is { } incomplete)
            return incomplete.ToHttpResult();
        var stored = await attachedPictures.StoreAsync(document.Value, cancellation);
        return await AcceptAsync(request, stored, intake, deliveries, site.Value, options.Value, time, cancellation);
    }

    private static Problem? RejectDropped(HttpRequest request, IReadOnlyList<string> dropped) =>
        dropped is [var reason, ..] ? UnknownFields.RejectIfStrict(request, ["dropped"])?.Prefix(reason + " ") : null;

    private static async Task<Results<Accepted<AcceptedDocument>, ProblemHttpResult>> AcceptAsync(
        HttpRequest request,
        AgencyDocument document,
        ArticleIntake intake,
        DeliveryNotices deliveries,
        SiteOptions site,
        IngestionOptions options,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        var pending = PendingDocument.Create(document, site, options, time.Now(), RequestActor.GetPolicy(request));
        if (pending.Ok)
            pending = await SectionFilter.CheckDocumentAsync(request, pending.Value);
        if (!pending.Ok)
            return pending.Problem.ToHttpResult();
        if (RejectDropped(request, pending.Value.Dropped) is { } incomplete)
            return incomplete.ToHttpResult();
        var articles = PendingDocument
            .ApplyOrders(EarlierHold.KeepAll(pending.Value.Articles, time.Now()))
            .Select(article => article.MarkImport(request));
        var reviews = await intake.AcceptAsync([.. articles], cancellation);
        var notices = await deliveries.CheckAsync([pending.Value], reviews, cancellation);
        var accepted = pending
            .Value.Articles.Select(article =>
                ArticlesApi
                    .ToAcceptedArticle(article.Article.Id, site)
                    .AddOutcome(article, reviews.GetValueOrDefault(article.Article.Id)) with
                {
                    Notice = notices.GetValueOrDefault(article.Article.Id),
                }
            )
            .ToList();
        var first = accepted[0];
        return TypedResults.Accepted(
            first.Receipts,
            new AcceptedDocument(first.Id, first.Page, first.Receipts, accepted, pending.Value.Dropped)
            {
                Notice = ChangeReport.JoinNotices(notices.Values),
                State = first.State,
            }
        );
    }
}
