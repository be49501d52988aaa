using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Deletes old rejected comments, reports and handled messages, unsent comments, and ended bans.</summary>
internal sealed class CommentRetention(
    DocumentCollection<Comment> comments,
    DocumentCollection<CommentReport> reports,
    DocumentCollection<ReaderMessage> messages,
    DocumentCollection<UnsentComment> unsent,
    DocumentCollection<Commenter> commenters,
    TimeProvider time
) : Job(new("comment-retention", TimeSpan.FromHours(1)))
{
    public override async Task RunAsync(CancellationToken stopping)
    {
        var now = time.Now();
        await unsent.RemoveAsync(UnsentComment.ByExpires.LessThan(now), stopping);
        await ChangeAsync(comments, Comment.ByPurgeAt.AtMost(now), one => one.PurgeAt <= now ? one.Delete(now) : one);
        await ChangeAsync(reports, CommentReport.ByPurgeAt.AtMost(now), one => one.Delete());
        await ChangeAsync(messages, ReaderMessage.ByPurgeAt.AtMost(now), one =>
            one.PurgeAt <= now ? one.Delete() : one
        );
        await ChangeAsync(commenters, Commenter.ByHasBan.Is(true), one =>
            one.FindBan(now) is null ? one.WithBan(null, []) : one
        );

        async Task ChangeAsync<T>(DocumentCollection<T> records, DocumentCondition<T> due, Func<T, T> change)
            where T : class, IDocument
        {
            foreach (var record in await records.ListAsync(new(due), stopping))
                await records.RedactAsync(record.Id, change, stopping);
        }
    }
}
