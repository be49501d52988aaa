using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Site;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Stores the articles of a request in batches, and answers each with a line. One batch is stored while the next is
/// read. Two are never stored at the same time, so that the lines of an article stay in order.
/// </summary>
internal sealed class ArticleLineBatch(
    ArticleIntake intake,
    IAcceptanceStore store,
    ArticlePreviewer previewer,
    SiteOptions site,
    TimeProvider time
)
{
    // Articles that are stored together.
    private const int Size = 100;

    private readonly List<ArticleLineResult> answers = [];
    private List<PendingLine> batch = [];
    private Task<IEnumerable<ArticleLineResult>> writing = Task.FromResult<IEnumerable<ArticleLineResult>>([]);

    public async Task AddAsync(
        int line,
        PendingArticle article,
        IReadOnlyList<string>? ignored,
        CancellationToken cancellation
    )
    {
        batch.Add(new PendingLine(line, article, ignored));
        if (batch.Count == Size)
            await StartWritingAsync(cancellation);
    }

    /// <summary>Stores the rest and returns the answers to all lines.</summary>
    public async Task<IReadOnlyList<ArticleLineResult>> CompleteAsync(CancellationToken cancellation)
    {
        await StartWritingAsync(cancellation);
        answers.AddRange(await writing);
        return answers;
    }

    private async Task StartWritingAsync(CancellationToken cancellation)
    {
        answers.AddRange(await writing);
        writing = WriteAsync(batch, cancellation);
        batch = [];
    }

    private async Task<IEnumerable<ArticleLineResult>> WriteAsync(
        IReadOnlyList<PendingLine> lines,
        CancellationToken cancellation
    )
    {
        if (lines.Count == 0)
            return [];
        var known = await Task.WhenAll(lines.Select(line => store.FindAsync(line.Incoming.Article.Id, cancellation)));
        var reports = await previewer.PreviewAsync(
            [.. lines.Select(line => line.Incoming)],
            [.. known.OfType<ReceiptState>().Select(receipts => receipts.Id)],
            cancellation
        );
        var (fresh, results) = (new Dictionary<string, PendingArticle>(), new List<ArticleLineResult>());
        foreach (var ((number, incoming, ignored), receipts, report) in lines.Zip(known, reports))
        {
            var id = incoming.Article.Id;
            var accepted = new ArticleLineResult(number, StatusCodes.Status202Accepted)
            {
                Id = id,
                Page = site.AddressOf($"/articles/{id}"),
                Ignored = ignored,
            };
            if (report.Refusal is { } refusal)
                results.Add(new(number, refusal.Status) { Id = id, Detail = refusal.Detail });
            // An unchanged article is not accepted again, so that a repeated import undoes no edits.
            else if (receipts?.Fingerprint == incoming.Fingerprint && !fresh.ContainsKey(id))
                results.Add(accepted);
            else
            {
                // The last of several lines with the same article counts.
                fresh[id] = EarlierHold.Keep(incoming.AddChanges(report), fresh.GetValueOrDefault(id), time.Now());
                results.Add(
                    accepted with
                    {
                        Cleared = report.Cleared,
                        Notice = report.Notice,
                        Changes = fresh[id].Changes is [] ? null : fresh[id].Changes,
                    }
                );
            }
        }
        var reviews = await intake.AcceptAsync(fresh.Values, cancellation);
        return results.ConvertAll(result =>
            result is { Status: StatusCodes.Status202Accepted, Id: { } id } && reviews.TryGetValue(id, out var review)
                ? result with
                {
                    State = review.State,
                    Notice = ReviewReport.Describe(review),
                }
                : result
        );
    }

    private sealed record PendingLine(int Number, PendingArticle Incoming, IReadOnlyList<string>? Ignored);
}
