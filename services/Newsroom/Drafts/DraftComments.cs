using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Text;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Adds and resolves the comments of a draft.</summary>
internal sealed class DraftComments(DraftStore store, Actor actor, AuditLog audit, UiText text, TimeProvider time)
{
    /// <summary>The most characters of one comment.</summary>
    public const int MaxText = 10_000;

    // Together they keep a draft below MongoDB's 16 MB.
    private const int MaxComments = 1_000;
    private const int MaxTotalText = 500_000;
    private const int MaxQuote = 200;
    private const int MaxId = 64;

    /// <summary>Adds a comment. One whose id exists changes nothing, so that a request can be repeated.</summary>
    public async Task<Result<Draft>> AddAsync(
        string id,
        string? commentId,
        string? words,
        string? quote,
        string? parent,
        CancellationToken cancellation
    )
    {
        if (string.IsNullOrWhiteSpace(words) || words.Length > MaxText || commentId is { Length: 0 or > MaxId })
            return new Problem(text["draft.error.comment", MaxText]).At(
                commentId is { Length: 0 or > MaxId } ? "id" : "text"
            );
        var comment = new DraftComment(
            commentId ?? Guid.NewGuid().ToString("N"),
            actor.Name,
            time.Now(),
            words.Trim(),
            PlainText.ToLine(quote, MaxQuote),
            parent,
            IsResolved: false
        );
        return await RecordAsync(
            await store.ChangeAsync(id, draft => Add(draft, comment), cancellation),
            "draft.commented"
        );
    }

    public async Task<Result<Draft>> ResolveAsync(
        string id,
        string commentId,
        bool isResolved,
        CancellationToken cancellation
    ) =>
        await RecordAsync(
            await store.ChangeAsync(
                id,
                draft =>
                    draft.Comments.All(comment => comment.Id != commentId)
                        ? new Problem(text["error.notFound"], StatusCodes.Status404NotFound)
                        : draft with
                        {
                            Comments =
                            [
                                .. draft.Comments.Select(comment =>
                                    comment.Id == commentId ? comment with { IsResolved = isResolved } : comment
                                ),
                            ],
                        },
                cancellation
            ),
            isResolved ? "draft.resolved" : "draft.reopened"
        );

    private Result<Draft> Add(Draft draft, DraftComment comment) =>
        draft.Comments.Any(known => known.Id == comment.Id) ? draft
        : comment.Parent is not null && !draft.Comments.Any(known => known.Id == comment.Parent && known.Parent is null)
            ? new Problem(text["error.notFound"], StatusCodes.Status404NotFound)
        : draft.Comments.Count >= MaxComments || draft.Comments.Sum(known => known.Text.Length) > MaxTotalText
            ? new Problem(
                text["draft.error.comments", ("limit", MaxComments), ("length", MaxTotalText)],
                StatusCodes.Status409Conflict
            )
        : draft with { Comments = [.. draft.Comments, comment] };

    private async Task<Result<Draft>> RecordAsync(Result<Draft> result, string action)
    {
        if (result.Value is { } draft)
            await audit.RecordAsync(actor, action, draft.Headline, draft.GetUrl());
        return result;
    }
}
