using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Gives a stored article, or an item in review, the one draft in which everybody edits it.</summary>
internal sealed class DraftOpener(
    DocumentCollection<Draft> drafts,
    DraftStore store,
    PageDrafts pages,
    IngestionClient api,
    Actor actor,
    AuditLog audit,
    UiText text,
    TimeProvider time
)
{
    /// <summary>The article's draft. One without pending edits is brought up to date first.</summary>
    /// <remarks>A quick fix is the actor's own draft beside it, with the text that readers have.</remarks>
    public async Task<Result<Draft>> OpenAsync(
        string articleId,
        CancellationToken cancellation,
        bool isQuickFix = false
    )
    {
        var read = await api.Articles.FindWithContentAsync(articleId);
        if (!read.Ok)
            return read.Problem;
        var details = read.Value;
        if (isQuickFix && details.State != ArticleStates.Published)
            return new Problem(text["draft.error.notLive"], StatusCodes.Status409Conflict);
        var known = await drafts.ListAsync(new(Draft.ByArticleId.Is(articleId)), cancellation);
        var fitting = known.Where(draft =>
            isQuickFix ? draft.IsQuickFix && draft.OwnerId == actor.Id : !draft.IsQuickFix
        );
        if (fitting.Where(draft => draft.State != DraftState.Binned).MaxBy(draft => draft.Changed) is { } open)
            return await store.FindAsync(open.Id, cancellation) is var found && found.Ok
                ? await RefreshAsync(found.Value, details, cancellation)
                : found;
        // The id is the same for two people who open the article at once.
        var id = Enumerable
            .Range(1, known.Count + 1)
            .Select(number => $"{articleId}-{number}")
            .Except(known.Select(draft => draft.Id))
            .First();
        var draft = Align(
            new()
            {
                Id = isQuickFix ? $"{articleId}-fix-{RandomNumberGenerator.GetHexString(8, lowercase: true)}" : id,
                IsQuickFix = isQuickFix,
                OwnerId = isQuickFix ? actor.Id : null,
                ArticleId = articleId,
                Changed = time.Now(),
            },
            details
        );
        return await store.AddAsync(draft, cancellation);
    }

    /// <summary>
    /// Takes newer versions into a draft without pending edits. It stays as it is if the API is down.
    /// </summary>
    public async Task<Result<Draft>> RefreshAsync(Draft draft, CancellationToken cancellation)
    {
        if (draft.State != DraftState.Published)
            return draft;
        if (draft.IsPage)
            return await pages.RefreshAsync(draft, cancellation);
        return await api.Articles.FindWithContentAsync(draft.ArticleId!).OrNullIfUnavailableAsync() is { } details
            ? await RefreshAsync(draft, details, cancellation)
            : draft;
    }

    /// <summary>
    /// Loads a proposal, a doubtful update or an earlier version into the article's draft. Pending edits go to the bin.
    /// </summary>
    public async Task<Result<Draft>> LoadAsync(
        string articleId,
        string? proposalId,
        string? reviewTag,
        int? version,
        CancellationToken cancellation
    )
    {
        var read = await api.Articles.FindWithContentAsync(articleId);
        if (!read.Ok)
            return read.Problem;
        var other = await ReadOtherAsync(read.Value, proposalId, reviewTag, version);
        var opened = other.Ok ? await OpenAsync(articleId, cancellation) : other.Problem;
        if (opened.Value is not { } draft)
            return opened;
        // An earlier or a source's text must not lift the paywall.
        other.Value!["restrictedTo"] ??= read.Value.Article!["restrictedTo"]?.DeepClone();
        var hasEdits = draft.State != DraftState.Published && draft.Article != draft.Origin?.Article;
        // Somebody is editing the same proposal, or this item. Publishing asks about a newer copy.
        if (
            hasEdits
            && (
                proposalId is not null
                    ? draft.Origin?.ProposalId == proposalId
                    : reviewTag is not null && draft.Origin?.ReviewTag is not null
            )
        )
            return draft;
        if (hasEdits && DraftRules.FindObstacle(draft, DraftState.Binned, actor) is { } obstacle)
            return new Problem(text[obstacle], StatusCodes.Status403Forbidden);
        if (hasEdits)
        {
            var copy = DraftRules.Move(CopyText(draft), DraftState.Binned, actor, time.Now());
            if (await store.AddAsync(copy, cancellation) is { Ok: false } refusal)
                return refusal;
        }
        var json = DraftArticle.Serialize(other.Value!);
        var loaded = await store.AppendAsync(
            draft,
            null,
            current =>
            {
                var aligned = Align(current, read.Value);
                // A release takes the changes of the item, not those of the live article.
                var origin = aligned.Origin! with { ProposalId = proposalId, ReviewTag = reviewTag };
                if (reviewTag is not null)
                    origin = origin with { Article = json, Stored = DraftArticle.Hash(other.Value!) };
                aligned = aligned with { Origin = origin };
                if (hasEdits)
                    aligned = aligned with
                    {
                        Comments =
                        [
                            .. aligned.Comments,
                            new(
                                $"bin-{draft.Version}",
                                actor.Name,
                                time.Now(),
                                text["draft.editsBinned"],
                                null,
                                null,
                                false
                            ),
                        ],
                    };
                return DraftRules.Edit(aligned, json, actor, time.Now());
            },
            cancellation
        );
        if (loaded.Value is { } result)
            await audit.RecordAsync(
                actor,
                version is null ? "draft.loaded" : "draft.restored",
                result.Headline,
                result.GetUrl()
            );
        return loaded;
    }

    private async Task<Result<JsonObject>> ReadOtherAsync(
        ArticleDetails details,
        string? proposalId,
        string? reviewTag,
        int? version
    )
    {
        if (reviewTag is not null)
            return details.ReviewTag == reviewTag
                ? details.ReviewArticle!
                : new Problem(text["draft.error.newerItem"], StatusCodes.Status412PreconditionFailed);
        if (proposalId is not null)
            return (await api.Articles.PreviewProposalAsync(details.Id, proposalId)).Then<JsonObject>(proposal =>
                proposal.Article
            );
        return (await api.Articles.FindVersionAsync(details.Id, version ?? 0)).Then<JsonObject>(state =>
        {
            // A version has the stored form, in which bylines are objects and the source has an id.
            var article = JsonSerializer.SerializeToNode(state.Article, JsonDefaults.Options)!.AsObject();
            article["bylines"] = new JsonArray([.. state.Article.Bylines.Select(byline => (JsonNode)byline.Name)]);
            // These say where the article belongs, and an old expiry may have passed.
            foreach (var name in (string[])["source", "story", "unpublishAt"])
                article[name] = details.Article![name]?.DeepClone();
            return article;
        });
    }

    /// <summary>Takes this state of the article into a draft without pending edits.</summary>
    public async Task<Result<Draft>> RefreshAsync(Draft draft, ArticleDetails details, CancellationToken cancellation)
    {
        if (draft.ShareSecret is not null && draft.ShareOrigin?.HasEnded(details) == true)
            draft = (
                await store.ChangeAsync(
                    draft.Id,
                    known => known with { ShareSecret = null, ShareExpires = null },
                    cancellation
                )
            ).Value
                ?? draft;
        if (draft is not { State: DraftState.Published, Origin: { } origin })
            return draft;
        if (origin.PlanId is { } planId)
        {
            var plans = await api.Articles.ListPlansAsync(details.Id).OrNullIfUnavailableAsync();
            if (plans is null || plans.Any(plan => plan.Id == planId))
                return draft;
        }
        // Without hashes, the article was not stored yet when the draft was published.
        var isSame = origin.Stored.Count > 0 && !origin.FindChanged(details.Article!).Any();
        if (isSame && origin.PlanId is null)
            return draft;
        // The edits of a cancelled schedule are pending again.
        var refreshed = isSame
            ? await store.ChangeAsync(
                draft.Id,
                current => current with { State = DraftState.Draft, Origin = origin with { PlanId = null } },
                cancellation
            )
            : await store.AppendAsync(draft, null, current => Align(current, details), cancellation);
        return refreshed.Ok ? refreshed : await store.FindAsync(draft.Id, cancellation);
    }

    // The draft with the article's content and without edits.
    private Draft Align(Draft draft, ArticleDetails details)
    {
        var json = DraftArticle.Serialize(details.Article!);
        var tag = details.State is ArticleStates.Review or ArticleStates.Rejected ? details.ReviewTag : null;
        draft = DraftRules.SetArticle(draft, json, actor) with
        {
            Origin = new(json, DraftArticle.Hash(details.Article!))
            {
                ReviewTag = tag,
                WaitingNotes = draft.Origin?.WaitingNotes,
            },
            State = DraftState.Published,
            SectionPath = details.ReadSectionPath()!,
            WaitsFor = null,
            Editing = json == draft.Article ? draft.Editing : null,
        };
        return tag is null
            ? draft
            : DraftRules.Move(
                draft with
                {
                    OwnerId = actor.Id,
                    OwnerName = actor.Name,
                },
                DraftState.Draft,
                actor,
                time.Now()
            );
    }

    private static Draft CopyText(Draft draft) =>
        draft with
        {
            Id = $"{draft.Id}-v{draft.Version}",
            Version = 0,
            LastSave = null,
            PlannedDay = null,
            Deadline = null,
            DeadlineCheck = null,
            ShareSecret = null,
            ShareExpires = null,
        };
}
