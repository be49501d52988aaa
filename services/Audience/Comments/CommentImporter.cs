using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.People;

namespace Broadsheet.Audience.Comments;

/// <summary>
/// Stores the comments of an old site. It creates no account, sends no mail, and changes no known comment.
/// </summary>
internal sealed class CommentImporter(
    DocumentCollection<Comment> comments,
    ThreadStore threads,
    ThreadEvictor evictor,
    [FromKeyedServices(AudienceService.Name)] PersonEraser eraser,
    TimeProvider time
)
{
    private enum Outcome
    {
        Added,
        Known,
        Erased,
    }

    public async Task<CommentImportResult> ImportAsync(CommentImport batch, CancellationToken cancellation)
    {
        var outcomes = new List<Outcome>();
        // Replies take their place from their parents.
        foreach (var level in batch.Comments.GroupBy(comment => comment.Parent is not null).OrderBy(one => one.Key))
        foreach (var some in level.Chunk(64))
            outcomes.AddRange(await Task.WhenAll(some.Select(comment => AddAsync(comment, cancellation))));
        foreach (var some in batch.ClosedArticles.Chunk(64))
            await Task.WhenAll(some.Select(id => threads.ChangeAsync(id, Close)));
        evictor.Wake();
        var counts = outcomes.ToLookup(outcome => outcome);
        return new(counts[Outcome.Added].Count(), counts[Outcome.Known].Count(), counts[Outcome.Erased].Count());
    }

    private static CommentThread Close(CommentThread thread) =>
        thread.Mode is null ? thread with { Mode = ThreadMode.Closed } : thread;

    private static string? DeriveId(ImportedComment imported, string? source) =>
        source is null ? null : RecordKeys.DeriveId(imported.ArticleId, source);

    private async Task<Outcome> AddAsync(ImportedComment imported, CancellationToken cancellation)
    {
        var id = DeriveId(imported, imported.Source)!;
        if (await comments.FindAsync(id, cancellation) is not null)
            return Outcome.Known;
        if (
            (await threads.FindAsync(imported.ArticleId)).Erased is not null
            || await eraser.FindTimeAsync(imported.AddressHash, cancellation) >= imported.Created
        )
            return Outcome.Erased;

        var written = new Comment
        {
            Id = id,
            ArticleId = imported.ArticleId,
            Name = CommentText.CleanLine(imported.Name),
            Text = CommentText.Clean(imported.Text),
            AddressHash = imported.AddressHash,
            Created = imported.Created,
            IsReplyMailed = true,
        };
        var parent = await FindParentAsync(imported, cancellation);
        var comment = written.Begin(parent, imported.IsHeld ? HoldReason.Imported : null, time.Now());
        // The decisions in a backup must win against an import that ran before its restore.
        comment = comment with
        {
            Changed = DateTimeOffset.UnixEpoch,
            ReplyToId = parent is null ? null : DeriveId(imported, imported.ReplyTo) ?? parent.Id,
        };
        var stored = await comments.UpsertAsync(id, known => known ?? comment, cancellation);
        return ReferenceEquals(stored, comment) ? Outcome.Added : Outcome.Known;
    }

    // A reply to a comment that has been deleted, or never came, stands by itself.
    private async Task<Comment?> FindParentAsync(ImportedComment imported, CancellationToken cancellation) =>
        DeriveId(imported, imported.Parent) is { } id
        && await comments.FindAsync(id, cancellation) is { Place: not null } parent
            ? parent
            : null;
}
