using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.People;

namespace Broadsheet.Audience.Comments;

/// <summary>Deletes a comment, or all of an imported guest, for good at an editor's order.</summary>
internal sealed class CommentDeleter(
    DocumentCollection<Comment> comments,
    DocumentCollection<CommentReport> reports,
    DocumentCollection<Reader> readers,
    CommentStore store,
    [FromKeyedServices(AudienceService.Name)] PersonEraser eraser,
    [FromKeyedServices(AudienceService.Name)] SqliteDatabase? sqlite = null
)
{
    public async Task DeleteAsync(string id)
    {
        // Reports may quote it.
        foreach (var report in await reports.ListAsync(new(CommentReport.ByCommentId.Is(id)), default))
            await reports.RedactAsync(report.Id, known => known.Delete(), default);
        await store.ChangeAsync(id, CommentRules.DeleteWords);
        // The next backup then has no earlier state of it.
        await comments.Journal!.NoteRemovalAsync(Comment.Schema.Name, default);
        sqlite?.EmptyLog();
    }

    /// <summary>Erases the author of an imported comment. Status 409: that would end a subscription too.</summary>
    public async Task<Problem?> EraseGuestAsync(string commentId)
    {
        if (await comments.FindAsync(commentId, default) is not { AddressHash: { } hash })
            return new("There is no such imported comment with an address.", StatusCodes.Status404NotFound);
        if (await readers.FindAsync(hash, default) is { Email: not null })
            return new Problem(
                "This address is a subscriber's or a member's. Erase that person, which deletes these comments too.",
                StatusCodes.Status409Conflict
            ).WithCode("comment.knownAddress");

        await eraser.EraseAsync(new(PersonKind.Reader, hash, AccountId: ""));
        return null;
    }
}
