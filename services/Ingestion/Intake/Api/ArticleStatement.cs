using Broadsheet.Api;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Accepts an article that a client sends as a whole. The answer has warnings: members that are now missing, and
/// reasons why readers may not see the article.
/// </summary>
internal static class ArticleStatement
{
    /// <summary>
    /// Accepts the article. With <c>If-Match</c> it is stored before the answer, and refused if a newer version exists.
    /// </summary>
    public static async Task<IResult> AcceptAsync(HttpRequest request, ArticleRequest sent, PendingArticle pending)
    {
        var services = request.HttpContext.RequestServices;
        var cancellation = request.HttpContext.RequestAborted;
        var article = pending.Article;
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } expected)
            return EntityVersion.Unreadable.ToHttpResult();
        if (expected > 0)
            return await services.GetRequiredService<ArticleEditSender>().ReplaceAsync(article.Id, request, sent);

        var receipts = await services.GetRequiredService<IAcceptanceStore>().FindAsync(article.Id, cancellation);
        if (receipts is not null && EntityVersion.CheckAbsent(request) is { } exists)
            return exists.ToHttpResult();
        if (receipts is null && EntityVersion.CheckPresent(request) is { } missing)
            return missing.ToHttpResult();
        pending = pending.LimitTo(RequestActor.GetSections(request)).MarkImport(request);
        var previewer = services.GetRequiredService<ArticlePreviewer>();
        var report = (await previewer.PreviewAsync([pending], receipts is null ? [] : [article.Id], cancellation))[0];
        if (report.Refusal is not null)
            return report.Refusal.ToHttpResult();
        pending = pending.AddChanges(report);
        var reviews = await services
            .GetRequiredService<ArticleIntake>()
            .AcceptAsync([pending], cancellation, WritePriority.Normal);
        var accepted = ArticlesApi.ToAcceptedArticle(
            article.Id,
            services.GetRequiredService<IOptions<SiteOptions>>().Value
        ) with
        {
            Cleared = report.Cleared,
            Plan = report.Plan,
            Notices = ChangeNotice.Append(report.Notices, ArticleNormalizer.DescribeExcessMedia(sent.ToDraft())),
        };
        return TypedResults.Accepted(
            $"/api/articles/{article.Id}",
            accepted.AddOutcome(pending, reviews.GetValueOrDefault(article.Id))
        );
    }

    /// <summary>Reads the article of a request, and names what is ignored or cut in its response.</summary>
    internal static Result<ArticleRequest> Parse(HttpRequest request, byte[] json, string? timeZone)
    {
        var ignored = new List<string>();
        return ArticleRequest
            .Parse(json, timeZone, ignored)
            .Then<ArticleRequest>(sent =>
                UnknownFields.NoteSkipped(request.HttpContext, ignored)
                ?? UnknownFields.NoteInHeader(request.HttpContext, ListCut(sent))
                ?? Result.Success(sent)
            );
    }

    /// <summary>The fields whose value is used only in part.</summary>
    internal static IReadOnlyList<string> ListCut(ArticleRequest sent)
    {
        List<string> cut = [.. ArticleNormalizer.ListCutFields(sent.ToDraft())];
        if (sent.Notes?.Any(ArticleNotes.IsCut) == true)
            cut.Add("notes");
        return cut;
    }
}
