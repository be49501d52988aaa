using Broadsheet.Api;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site.Terms;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Refuses requests that a key's section limit forbids. Storage filters lists and judges the outcome of changes.
/// </summary>
internal static class SectionFilter
{
    /// <inheritdoc cref="IIntake.CheckSectionAsync"/>
    public static async Task<Problem?> CheckArticleAsync(
        IServiceProvider services,
        string id,
        string sections,
        CancellationToken cancellation
    )
    {
        var item = await services.GetRequiredService<ReviewDesk>().FindAsync(id, cancellation);
        if (item?.Pending is { } held && !SectionLimit.Includes(sections, held.Article))
            return SectionLimit.DescribeRefusal(sections);
        var state = await services.GetRequiredService<StorageClient>().FindSettledStateAsync(id, cancellation);
        var isOnlyInReview = item?.Pending is not null && state.Problem?.Status == StatusCodes.Status404NotFound;
        return isOnlyInReview || state.Ok && SectionLimit.Includes(sections, state.Value.Article)
            ? null
            : state.Problem ?? SectionLimit.DescribeRefusal(sections);
    }

    /// <summary>
    /// The document with the key's limit on its articles. It is refused as a whole, because an item that is left out
    /// may be the kill of another.
    /// </summary>
    public static async Task<Result<PendingDocument>> CheckDocumentAsync(HttpRequest request, PendingDocument document)
    {
        if (RequestActor.GetSections(request) is not { } sections)
            return document;
        var articles = document.Articles.Select(article => article.LimitTo(sections)).ToList();
        var previewer = request.HttpContext.RequestServices.GetRequiredService<ArticlePreviewer>();
        var reports = await previewer.PreviewAsync(
            articles,
            [.. articles.Select(pending => pending.Article.Id)],
            request.HttpContext.RequestAborted
        );
        return
            reports.Select(report => report.Refusal).FirstOrDefault(problem => problem?.Status is 403 or 503)
                is { } refusal
            ? refusal
            : document with
            {
                Articles = articles,
            };
    }
}
