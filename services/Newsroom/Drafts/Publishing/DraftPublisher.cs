using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>
/// Publishes a draft. The article, its fronts, its posts, its mail and the draft have different owners, so no single
/// write can change them all. The whole order is therefore stored first. It is carried out while the editor waits, and
/// the <see cref="OrderFinisher"/> does whatever a crash or an outage leaves.
/// </summary>
internal sealed class DraftPublisher(
    DraftStore drafts,
    PublishGuard guard,
    OrderRunner runner,
    Actor actor,
    UiText text,
    TimeProvider time
)
{
    public async Task<Result<PublishReport>> PublishAsync(
        string id,
        PublishOrder choices,
        CancellationToken cancellation
    )
    {
        if (!actor.May(Permissions.Publish))
            return new Problem(text["error.needsPublish"], StatusCodes.Status403Forbidden);
        var draft = await FindSettledAsync(id, cancellation);
        if (!draft.Ok)
            return draft.Problem;
        var approved = await guard.ApproveAsync(draft.Value, choices);
        if (!approved.Ok)
            return approved.Problem;

        var steps = PublishPlanner.Plan(approved.Value, time.Now());
        return await runner.StartAsync(StoredOrder.Create(approved.Value, steps, actor, text.Language, time.Now()));
    }

    // The editor's latest word counts, so an earlier order that has not reached the article is dropped.
    private async Task<Result<Draft>> FindSettledAsync(string id, CancellationToken cancellation)
    {
        var draft = await drafts.FindAsync(id, cancellation);
        if (!draft.Ok || !await runner.SupersedeAsync(draft.Value))
            return draft;
        return await drafts.FindAsync(id, cancellation);
    }
}
