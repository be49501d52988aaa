using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.Planning;
using Broadsheet.Text;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Adds and resolves the comments of a draft.</summary>
internal sealed class DraftComments(
    DraftStore store,
    PeopleDirectory people,
    DraftNotifier notifier,
    Actor actor,
    AuditLog audit,
    UiText text,
    TimeProvider time
)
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
        var named = words.Contains('@') ? MentionRules.FindPeople(words, await people.ListAsync(cancellation)) : [];
        List<Actor> told = [];
        var added = await store.ChangeAsync(
            id,
            draft =>
            {
                var isRepeated = draft.Comments.Any(known => known.Id == comment.Id);
                told = named.FindAll(person =>
                    !isRepeated && person.Id != actor.Id && person.Reaches(draft.SectionPath)
                );
                var unreached = named.FindAll(person => !person.Reaches(draft.SectionPath));
                var addressed = comment with
                {
                    WaitsFor = told.ConvertAll(person => person.Id),
                    Unreached = unreached is [] ? null : unreached.ConvertAll(person => person.Name),
                };
                return isRepeated ? draft : Add(draft, addressed);
            },
            cancellation
        );
        if (added.Ok)
            await notifier.QueueMentionAsync(added.Value, comment, told);
        return await RecordAsync(added, "draft.commented");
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
                        : MentionRules.SetComments(
                            draft,
                            draft.Comments.Select(comment =>
                                comment.Id == commentId ? comment with { IsResolved = isResolved } : comment
                            )
                        ),
                cancellation
            ),
            isResolved ? "draft.resolved" : "draft.reopened"
        );

    private Result<Draft> Add(Draft draft, DraftComment comment)
    {
        if (
            comment.Parent is not null
            && !draft.Comments.Any(known => known.Id == comment.Parent && known.Parent is null)
        )
            return new Problem(text["error.notFound"], StatusCodes.Status404NotFound);
        if (draft.Comments.Count >= MaxComments || draft.Comments.Sum(known => known.Text.Length) > MaxTotalText)
            return new Problem(
                text["draft.error.comments", ("limit", MaxComments), ("length", MaxTotalText)],
                StatusCodes.Status409Conflict
            );
        return MentionRules.AddComment(draft, comment, actor.Id);
    }

    private async Task<Result<Draft>> RecordAsync(Result<Draft> result, string action)
    {
        if (result.Value is { } draft)
            await audit.RecordAsync(actor, action, draft.Headline, draft.GetUrl());
        return result;
    }
}
