using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Sends spooled comments to Audience, or forecasts the outcome. A repetition changes nothing.</summary>
internal sealed class ThreadImporter(
    ThreadMatcher matcher,
    CommentsClient audience,
    DocumentCollection<ImportedItem> imported,
    SiteRecords records,
    TimeProvider time
)
{
    private static readonly Finding SwitchedOff = new Finding(
        "import.commentsOff",
        "Comments are switched off, so readers do not see the imported ones. "
            + "Switch them on at /newsroom/comment-settings."
    );

    private static readonly Finding Withdrawal = new Finding(
        "import.commentsWithdrawn",
        "Some of its imported comments are now spam or deleted at the old site. They are rejected here, "
            + "unless an editor has decided on them."
    );

    private CommentSettings Settings => CommentSettings.Record.Read(records);

    /// <summary>The job's counts after a batch in a dry run, which expects the articles with some ids.</summary>
    public async Task<ImportCommentCounts> ForecastAsync(
        ImportJob job,
        CommentBatch batch,
        IReadOnlySet<string> expected,
        List<ImportNote> notes,
        CancellationToken cancellation
    )
    {
        var matches = await matcher.MatchAsync(batch.Threads, expected, cancellation);
        var open = matches.FindAll(match => !match.IsErased);
        var added = open.Sum(match => match.ListNewSources().Count());
        var known = open.Sum(match => match.Thread.Comments.Count) - added;
        return Report(job, batch, matches, new(added, known, 0), notes);
    }

    /// <summary>Imports a batch, and returns the job's counts after it.</summary>
    /// <exception cref="OutageException">Audience or Rendering is down. The batch can be sent again.</exception>
    public async Task<ImportCommentCounts> ImportAsync(
        ImportJob job,
        CommentBatch batch,
        List<ImportNote> notes,
        CancellationToken cancellation
    )
    {
        var matches = await matcher.MatchAsync(batch.Threads, new HashSet<string>(), cancellation);
        var open = matches.FindAll(match => !match.IsErased);
        var request = new CommentImport(
            [
                .. open.SelectMany(match =>
                    match.Thread.Comments.Select(one => one with { ArticleId = match.ArticleId })
                ),
            ],
            [.. open.Where(match => NeedsClosing(match.Thread)).Select(match => match.ArticleId).Distinct()]
        )
        {
            Withdrawn = [.. open.SelectMany(match => match.ListWithdrawn())],
        };
        var result = await audience.ImportAsync(request, cancellation).RequireAsync();
        await Task.WhenAll(
            open.Where(match => match.ListNewSources().Any()).Select(match => RememberAsync(match, cancellation))
        );
        return Report(job, batch, matches, result, notes);
    }

    // Most posts of an archive are closed, have no comments, and are closed by their age here. Those need no record.
    private bool NeedsClosing(ImportThread thread)
    {
        var days = Settings.CloseAfterDays;
        var isOld = days > 0 && time.Now() - thread.Created >= TimeSpan.FromDays(days);
        return thread.IsClosed && (thread.Count > 0 || !isOld);
    }

    private Task RememberAsync(ThreadMatch match, CancellationToken cancellation) =>
        imported.SetAsync(
            new(match.Thread.Id) { ArticleId = match.ArticleId, Comments = [.. match.Sent, .. match.ListNewSources()] },
            cancellation
        );

    private ImportCommentCounts Report(
        ImportJob job,
        CommentBatch batch,
        List<ThreadMatch> matches,
        CommentImportResult result,
        List<ImportNote> notes
    )
    {
        var unmatched = batch
            .Threads.Where(thread => thread.Count > 0 && !matches.Exists(match => match.Thread.Id == thread.Id))
            .ToList();
        notes.AddRange(unmatched.Select(DescribeUnmatched));
        foreach (var match in matches.Where(match => !match.IsErased && match.ListWithdrawn().Count > 0))
            notes.Add(new(ImportNote.Changed, match.Thread.Title, Withdrawal));
        var erased = result.Erased + matches.Where(match => match.IsErased).Sum(match => match.Thread.Comments.Count);
        var sent = matches.Where(match => !match.IsErased).SelectMany(match => match.Thread.Comments);
        var counts = (job.Status.Counts.Comments ?? new()).Add(
            new()
            {
                Added = result.Added,
                Known = result.Known,
                Held = sent.Count(comment => comment.IsHeld),
                Unmatched = unmatched.Sum(thread => thread.Count),
                Skipped = new Dictionary<string, int> { [SkippedComment.Erased] = erased },
            }
        );
        if (batch.Rest is null)
            return counts;
        counts = counts.Add(batch.Rest);
        notes.Add(new(ImportNote.Changed, null, new Finding("import.commentCounts", counts.Summarize())));
        if (!Settings.Enabled)
            notes.Add(new(ImportNote.Changed, null, SwitchedOff));
        return counts;
    }

    private static ImportNote DescribeUnmatched(ImportThread thread)
    {
        var reason = thread switch
        {
            { IsPage: true } => new Finding("import.pageComments", "Static pages have no comments here."),
            { UrlKey: { } url } => new Finding(
                "import.unknownUrl",
                $"No article has or had the URL {url}. Add a redirect to one, and import again."
            ),
            _ => new Finding("import.noArticle", "This site has no article for it."),
        };

        return new(
            ImportNote.Lost,
            thread.Title,
            new Finding("import.lostComments", $"Its comments are not imported ({thread.Count:N0}).").Then(reason)
        );
    }
}
