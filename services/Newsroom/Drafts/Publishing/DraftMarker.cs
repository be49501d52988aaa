using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Stores.Documents;
using static Broadsheet.Newsroom.Drafts.Publishing.PublishStep;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Notes in a draft what has become of its order.</summary>
internal sealed class DraftMarker(
    DocumentCollection<Draft> drafts,
    DraftStore store,
    DraftOpener opener,
    QuickFixes fixes,
    IngestionClient api,
    Actor actor,
    TimeProvider time
)
{
    /// <summary>Links the draft to its article as that is stored now, and finds the order's outcome.</summary>
    public async Task<OrderProgress> MarkAsync(MarkDraft step, StepContext context)
    {
        var progress = context.Progress;
        var read = await api.Articles.FindWithContentAsync(context.ArticleId).OrNullIfUnavailableAsync();
        var after = read is { Waiting: 0 } ? read : null;
        var isOut = progress.PlanId is null && after?.State != ArticleStates.Embargoed;
        var origin = CreateOrigin(step, context, after);
        var marked = await ChangeAsync(context.Order, step.Text, draft =>
            draft with
            {
                ArticleId = context.ArticleId,
                Origin = origin,
                SectionPath = after?.ReadSectionPath() ?? draft.SectionPath,
                // The link's holders were shown this text, and not the next correction.
                ShareSecret = isOut ? null : draft.ShareSecret,
                ShareExpires = isOut ? null : draft.ShareExpires,
            }
        );
        if (marked.Ok && after is not null)
            marked = await opener.RefreshAsync(marked.Value, after, CancellationToken.None);
        if (marked.Value is { IsQuickFix: true } && after is not null)
            await fixes.ShareAsync(after);

        var outcome = FindOutcome(step, progress, after);
        return progress with
        {
            Outcome = outcome,
            Headline = marked.Value?.Headline ?? progress.Headline,
            Time =
                outcome == PublishOutcomes.Scheduled ? progress.Time ?? after!.ReadArticle()!.Embargo : progress.Time,
        };
    }

    /// <summary>Makes a change that marks a text as published, once for each order.</summary>
    public Task<Result<Draft>> ChangeAsync(StoredOrder order, string text, Func<Draft, Draft> change) =>
        store.ChangeAsync(
            order.DraftId,
            draft =>
            {
                if (draft.Publications > order.Number)
                    return draft;
                // Somebody may have typed on meanwhile.
                var state = draft.Article == text ? DraftState.Published : DraftState.Draft;
                return DraftRules.Move(
                    change(draft) with
                    {
                        Publications = order.Number + 1,
                    },
                    state,
                    actor,
                    time.Now()
                );
            },
            CancellationToken.None
        );

    /// <summary>Leaves a message for an editor who no longer waits for the order.</summary>
    public Task CommentAsync(StoredOrder order, string message)
    {
        var comment = new DraftComment($"{Guid.NewGuid():N}", order.By.Name, time.Now(), message, null, null, false);
        return drafts.ChangeAsync(
            order.DraftId,
            draft => draft with { Comments = [.. draft.Comments, comment] },
            CancellationToken.None
        );
    }

    /// <summary>Gives the draft the new notes of an order that has not reached its article.</summary>
    public Task KeepNotesAsync(StoredOrder order, OrderProgress progress)
    {
        var notes = progress
            .Steps.OfType<PublishStep.ChangeArticle>()
            .SelectMany(step => step.Change.Notes ?? [])
            // The article's own notes have their time.
            .Where(note => note is { Time: null, Text: not null })
            .Select(note => new ArticleNote
            {
                Kind = note.Kind,
                Time = order.Created,
                Text = note.Text!,
                Language = note.Language ?? "",
                ShowChanges = note.ShowChanges,
            })
            .ToList();
        return notes is []
            ? Task.CompletedTask
            : drafts.ChangeAsync(
                order.DraftId,
                draft =>
                    draft.Origin is { } origin ? draft with { Origin = origin with { WaitingNotes = notes } } : draft,
                CancellationToken.None
            );
    }

    private static DraftOrigin CreateOrigin(MarkDraft step, StepContext context, ArticleDetails? after)
    {
        var hashes = after is null ? [] : DraftArticle.Hash(after.Article!);
        if (context.Progress.PlanId is { } planId && step.LiveText is { } live)
            return new(live, hashes) { PlanId = planId };
        // A hash that fits nothing brings the stored value into the draft. Somebody may have changed any field since.
        if (context.IsLate && after?.By != context.Order.By.Name)
            return new(step.Text, hashes.ToDictionary(field => field.Key, _ => ""));
        // A translation may have taken its original's restriction.
        if (after?.Article!["restrictedTo"] is not null && DraftArticle.Parse(step.Text)["restrictedTo"] is null)
            hashes["restrictedTo"] = "";
        foreach (var (name, hash) in step.Unseen)
            hashes[name] = hash;
        return new(step.Text, hashes);
    }

    private static string FindOutcome(MarkDraft step, OrderProgress progress, ArticleDetails? after)
    {
        if (after?.State is not { } state)
            return PublishOutcomes.Accepted;
        if (progress.PlanId is not null || state == ArticleStates.Embargoed)
            return PublishOutcomes.Scheduled;
        return after.Version == step.SeenVersion && state == step.SeenState ? PublishOutcomes.Unchanged : state;
    }
}
