using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Writes comments, and starts the evictions and mails that follow.</summary>
internal sealed class CommentStore(
    DocumentCollection<Comment> comments,
    ThreadEvictor evictor,
    CommentMailer mailer,
    TimeProvider time
)
{
    /// <summary>Adds a comment unless one has its id. Returns the stored one.</summary>
    public async Task<Comment> AddAsync(Comment comment)
    {
        var stored = await comments.UpsertAsync(comment.Id, known => known ?? comment, default);
        WakeJobs(stored);
        return stored!;
    }

    /// <summary>Applies one of the <see cref="CommentRules"/>. Null if there is no such comment.</summary>
    public async Task<Comment?> ChangeAsync(string id, Func<Comment, DateTimeOffset, Comment> rule)
    {
        var stored = await comments.ChangeAsync(id, known => rule(known, time.Now()), default);
        WakeJobs(stored);
        return stored;
    }

    private void WakeJobs(Comment? stored)
    {
        if (stored?.EvictAt is not null)
            evictor.Wake();
        if (stored?.MailAt is not null)
            mailer.Wake();
    }
}
