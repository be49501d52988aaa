using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Hosting.Backup;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Runs an export that is sent to <c>/api/documents</c> as a job, and responds as for any document.</summary>
internal sealed class ExportIntake(
    ImportWorker worker,
    ImportControl imports,
    ImportStore store,
    DocumentCollection<ReviewItem> reviews,
    IOptions<SiteOptions> site,
    TimeProvider time
) : IExportIntake
{
    // Below the 30 s for which the gateway waits.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(20);

    public async Task<Result<AcceptedDocument>> AcceptAsync(
        HttpRequest request,
        byte[] export,
        ArchiveFormat format,
        Uri? siteUrl
    )
    {
        var (started, cancellation) = (time.GetTimestamp(), request.HttpContext.RequestAborted);
        var caller = RequestActor.Describe(request);
        var reviewsAll = RequestActor.GetPolicy(request).Policy == SourcePolicy.ReviewAll;
        var order = new ImportOrder(RequestActor.GetName(request))
        {
            SiteUrl = siteUrl,
            // The ids must be read before the job ends and deletes its spool.
            IsDryRun = true,
            ReviewsAll = reviewsAll,
            Sections = RequestActor.GetSections(request),
            IsArticlesOnly = reviewsAll || caller.Sections is not null || !caller.Scopes.Contains(KeyScope.Operate),
        };
        var (job, reading) = await worker.AddAsync(new MemoryStream(export), format, order);
        if (await reading is { } problem)
            return problem;
        var ids = await ListArticlesAsync(job.Id);
        if (await imports.StartAsync(job.Id, null, CancellationToken.None) is { Problem: { } refusal })
            return refusal;
        var status = await imports.WaitAsync(job.Id, MaxWait - time.GetElapsedTime(started), cancellation);
        var items = await reviews.ListAsync(new(ReviewItem.ById.In(ids)), cancellation);
        var held = items
            .Where(item => item is { Pending: not null, IsSuperseded: false })
            .ToDictionary(item => item.Id);
        var articles = ids.ConvertAll(id =>
            ArticlesApi.ToAcceptedArticle(id, site.Value) is var article && held.GetValueOrDefault(id) is { } item
                ? article.AddOutcome(item.Pending!, item)
                : article
        );
        var dropped = await store
            .ReadNotesAsync(job.Id, cancellation)
            .Select(note => note.ToLine())
            .ToListAsync(cancellation);
        // An export may hold only pages or drafts.
        var first = articles.FirstOrDefault()
            ?? new(job.Id, site.Value.NewsroomAddressOf($"/newsroom/imports/{job.Id}"), $"/api/imports/{job.Id}");
        return new AcceptedDocument(first.Id, first.Page, first.Receipts, articles, dropped)
        {
            State = first.State,
            Notice = Describe(status),
        };
    }

    private async Task<List<string>> ListArticlesAsync(string jobId)
    {
        var ids = new List<string>();
        for (var number = 0; await store.FindBatchAsync(jobId, number, CancellationToken.None) is { } batch; number++)
            ids.AddRange(batch.Posts.Where(post => !post.IsPage() && !post.IsDraft()).Select(post => post.Article.Id));
        return ids;
    }

    private static string? Describe(ArchiveImport status) =>
        ChangeReport.JoinNotices(
            status.State == ArchiveImport.Done ? null : $"The import is {status.State}: see /api/imports/{status.Id}.",
            status.Counts is { Drafts: 0, Pages: 0 }
                ? null
                : $"Drafts ({status.Counts.Drafts}) and pages ({status.Counts.Pages}) are in the newsroom."
        );
}
