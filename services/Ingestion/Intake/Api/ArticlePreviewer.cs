using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Asks Storage what articles would change, before they are accepted. If Storage does not answer, they are accepted
/// all the same, with a notice; but not from a key with a section limit, which only Storage can check.
/// </summary>
internal sealed class ArticlePreviewer(
    StorageClient storage,
    PendingWrites pending,
    DocumentCollection<ReviewItem> reviews,
    RenderingProbe rendering,
    RestrictionCheck restrictions,
    TimeProvider time
)
{
    // An outage of Storage must not hold up new articles for long.
    private static readonly TimeSpan TimeoutForNew = TimeSpan.FromSeconds(2);

    private const string Unchecked =
        "The article is accepted, but could not be compared with the store yet. " + "Its receipts will show its state.";

    /// <summary>The effects of articles, in their order.</summary>
    /// <param name="articles">The articles.</param>
    /// <param name="knownIds">Ids of those that were accepted before.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public async Task<IReadOnlyList<ChangeReport>> PreviewAsync(
        IReadOnlyList<PendingArticle> articles,
        IReadOnlyList<string> knownIds,
        CancellationToken cancellation
    )
    {
        var isLate = (
            await Task.WhenAll(knownIds.Select(id => pending.WaitForArticleAsync(id, cancellation)))
        ).Contains(false);
        var isLimited = articles.Any(article => article.Origin?.Sections is not null);
        if (isLimited && isLate)
            return [.. articles.Select(_ => new ChangeReport { Refusal = IIntake.Late })];
        // A translation takes the restriction of its original, which may have been sent a moment ago.
        var originals = articles.Select(article => article.Article.TranslationOf?.Id).OfType<string>().Distinct();
        await Task.WhenAll(originals.Select(id => pending.WaitForArticleAsync(id, cancellation)));
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        if (knownIds.Count == 0 && !isLimited)
            timeout.CancelAfter(TimeoutForNew);
        var lookup = new MediumLookup(storage.Media, cancellation);
        try
        {
            if ((await storage.PreviewAsync([.. articles.Select(ToCopy)], timeout.Token)).Value is { } reports)
                return await Task.WhenAll(articles.Zip(reports, async (article, report) =>
                    {
                        var pictures = await CheckPicturesAsync(article.Article.Pictures, article.Article.Body, lookup);
                        return report with
                        {
                            Refusal = report.Refusal
                                ?? pictures.Refusal
                                ?? await CheckRestrictionAsync(article)
                                ?? await CheckReviewAsync(article, cancellation)
                                ?? await rendering.CheckFormerUrlsAsync(
                                    article.Article.FormerUrls,
                                    article.Origin?.Sections,
                                    cancellation
                                ),
                            Notices = ChangeNotice.Append(isLate ? [new(Unchecked)] : report.Notices, pictures.Notice),
                        };
                    }));
        }
        catch (Exception exception)
            when (exception is OutageException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            // The notice says so.
        }
        return
        [
            .. articles.Select(_ =>
                isLimited
                    ? new ChangeReport { Refusal = StorageClient.Unreachable }
                    : new ChangeReport { Notice = Unchecked }
            ),
        ];
    }

    /// <summary>Refuses an unknown upload, and names killed pictures and missing alternative texts.</summary>
    /// <exception cref="OutageException">Storage cannot be reached.</exception>
    public static async Task<ChangeReport> CheckPicturesAsync(
        IReadOnlyList<Picture> pictures,
        string body,
        MediumLookup lookup
    )
    {
        var notices = new List<string>();
        foreach (var picture in pictures.Where(picture => picture.MediaId is not null))
            if ((await lookup.FindAsync(picture.MediaId!)).Problem is { } problem)
            {
                var detail = $"pictures: {picture.MediaId}: {problem.Detail}";
                if (problem.Status == StatusCodes.Status404NotFound && picture.Address is null)
                    return new() { Refusal = new Problem(detail) };
                notices.Add(detail);
            }
        // A picture in the text has its alt there.
        if (
            BodyPictures.LacksAlt(body)
            || pictures.Any(picture =>
                picture.Alt is null
                && (picture.MediaId ?? picture.Address) is not null
                && !BodyPictures.Contains(body, picture.Address)
            )
        )
            notices.Add("A picture has no alt, so screen readers skip it as decoration.");
        return new() { Notice = ChangeReport.JoinNotices(notices) };
    }

    // An implied restriction that the site cannot keep sends the article to review instead.
    private async Task<Problem?> CheckRestrictionAsync(PendingArticle article) =>
        article.IsRestrictionImplied ? null : await restrictions.FindProblemAsync(article.Article);

    // Storage does not know the items in review, and a new version would replace one.
    private async Task<Problem?> CheckReviewAsync(PendingArticle article, CancellationToken cancellation) =>
        article.Origin?.Sections is { } sections
        && (await reviews.FindAsync(article.Article.Id, cancellation))?.Pending is { } held
        && !SectionLimit.Includes(sections, held.Article)
            ? SectionLimit.DescribeRefusal(sections)
            : null;

    private ArticleReceived ToCopy(PendingArticle article) =>
        new()
        {
            ReceiptId = Guid.Empty,
            ReceivedAt = time.Now(),
            Article = article.Article,
            Rank = article.Rank,
            Origin = article.Origin,
        };
}
