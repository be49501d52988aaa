using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Broadsheet.Api.Retries;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Planning;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Creates drafts and moves them through review and bin. Each act goes into the audit log.</summary>
internal sealed class DraftWorkflow(
    DraftStore store,
    DraftSchedule schedule,
    OrderStore orders,
    IngestionClient api,
    IngestionClientFactory clients,
    Actor actor,
    AuditLog audit,
    UiText text,
    HttpContext request,
    TimeProvider time
)
{
    public async Task<Result<Draft>> CreateAsync(
        JsonObject article,
        CancellationToken cancellation,
        bool isPage = false,
        string? copiedArticleId = null,
        Func<Draft, Result<Draft>>? plan = null
    )
    {
        var empty = new Draft
        {
            Id = Idempotency.CreateId(request)[..16],
            OwnerId = actor.Id,
            OwnerName = actor.Name,
            Created = time.Now(),
            IsPage = isPage,
            CopiedArticleId = copiedArticleId,
            SectionPath = actor.Sections?.Split(' ')[0]
                ?? (isPage ? PageDrafts.NoSection : DraftArticle.DefaultSectionPath),
        };
        empty = empty with { Editing = EditingPeriod.Begin(actor.Name, time.Now()) };
        var filled = DraftRules.SetArticle(empty, DraftArticle.Serialize(article), actor);
        var planned = plan?.Invoke(filled) ?? filled;
        if (!planned.Ok)
            return planned;
        var draft = DraftRules.Touch(planned.Value, actor, time.Now());
        return await RecordAsync(await store.AddAsync(draft, cancellation), "draft.created");
    }

    /// <summary>Creates a draft with the content of another, without what belongs to that article alone.</summary>
    public async Task<Result<Draft>> CopyAsync(string id, CancellationToken cancellation)
    {
        var original = await store.FindAsync(id, cancellation);
        if (!original.Ok)
            return original;
        var article = DraftArticle.Parse(original.Value.Article);
        foreach (var name in DraftArticle.OwnFields)
            article.Remove(name);
        return await CreateAsync(
            article,
            cancellation,
            original.Value.IsPage,
            original.Value.ArticleId ?? original.Value.GetSourceId()
        );
    }

    /// <summary>Replaces the content. Open editors follow. With a version, 412 if the draft has another.</summary>
    public async Task<Result<Draft>> ReplaceAsync(
        string id,
        JsonObject article,
        int? version,
        CancellationToken cancellation
    )
    {
        var read = await store.FindAsync(id, cancellation);
        if (!read.Ok)
            return read;
        if (store.CheckVersion(read.Value, version) is { } outdated)
            return outdated;
        // As in the article API, only an explicit request lifts a paywall or frees a translation from its original.
        var before = DraftArticle.Parse(read.Value.Article);
        article.TryAdd("restrictedTo", before["restrictedTo"]?.DeepClone());
        if (before["translationOf"] is { } original)
            article.TryAdd("translationOf", original.DeepClone());
        var json = DraftArticle.Serialize(article);
        var replaced = await store.AppendAsync(
            read.Value,
            null,
            draft => DraftRules.Edit(draft, json, actor, time.Now()),
            cancellation
        );
        if (version is not null && replaced.Problem is { Status: StatusCodes.Status409Conflict } overtaken)
            return overtaken with { Status = StatusCodes.Status412PreconditionFailed };
        return await RecordAsync(replaced, "draft.replaced");
    }

    /// <summary>Sets the state. <see cref="DraftState.Draft"/> also takes a draft out of the bin.</summary>
    public async Task<Result<Draft>> MoveAsync(
        string id,
        DraftState state,
        CancellationToken cancellation,
        bool? stopsSchedule = null,
        int? version = null
    )
    {
        if (state is DraftState.Binned or DraftState.Returned)
        {
            var allowed = (await store.FindAsync(id, cancellation)).Then(draft => Check(draft, state));
            if (allowed.Ok && await orders.ListAsync(id) is [_, ..])
                return new Problem(text["order.unfinished"], StatusCodes.Status409Conflict);
            if ((allowed.Problem ?? await schedule.ApplyChoiceAsync(allowed.Value!, stopsSchedule)) is { } problem)
                return problem;
        }
        return await RecordAsync(
            await store.ChangeAsync(
                id,
                draft =>
                    store.CheckVersion(draft, version)
                    ?? Check(draft, state).Then<Draft>(_ => DraftRules.Move(draft, state, actor, time.Now())),
                cancellation
            ),
            $"draft.{state}"
        );
    }

    /// <summary>Sets the person whose turn it is; null for nobody.</summary>
    public async Task<Result<Draft>> AssignAsync(string id, Actor? assignee, CancellationToken cancellation)
    {
        string? formerName = null;
        var assigned = await store.ChangeAsync(
            id,
            draft =>
            {
                if (assignee?.Reaches(draft.SectionPath) == false)
                    return new Problem(text["draft.error.assignee"]);
                formerName = draft.AssigneeName;
                return DraftRules.Touch(PlanRules.Assign(draft, assignee), actor, time.Now());
            },
            cancellation
        );
        if (assigned.Ok && PlanRules.SignUnwritten(assigned.Value, formerName) is { } json)
        {
            var signed = await store.AppendAsync(
                assigned.Value,
                null,
                draft => DraftRules.SetArticle(draft, json, actor),
                cancellation
            );
            // Otherwise somebody has just begun to write, and the byline is theirs to set.
            if (signed.Ok)
                assigned = signed;
        }
        return await RecordAsync(assigned, "draft.assigned");
    }

    /// <summary>Deletes a draft that is in the bin, for good. Its article stays.</summary>
    public async Task<Result<Draft>> DeleteAsync(string id, CancellationToken cancellation)
    {
        var binned = (await store.FindAsync(id, cancellation)).Then(draft =>
            draft.State == DraftState.Binned
                ? Check(draft, DraftState.Binned)
                : new Problem(text["draft.error.notInBin"], StatusCodes.Status409Conflict)
        );
        if (binned.Value is not { } deleted)
            return binned;
        await store.RemoveAsync(id, cancellation);
        await audit.RecordAsync(actor, "draft.deleted", deleted.Headline, deleted.GetUrl());
        // Nothing else would tell an erasure of the article that these entries have its headline.
        if (deleted.ArticleId is { } articleId)
            await audit.MoveAsync(deleted.GetUrl(), $"/newsroom/articles/{articleId}");
        return binned;
    }

    /// <summary>Creates a share link in place of the earlier one, or with null removes it.</summary>
    public async Task<Result<Draft>> ShareAsync(string id, TimeSpan? lifetime, CancellationToken cancellation)
    {
        var origin = lifetime is null ? default : await CreateShareOriginAsync(id, cancellation);
        if (origin.Problem is { } problem)
            return problem;
        var secret = lifetime is null ? null : RandomNumberGenerator.GetHexString(32, lowercase: true);
        return await RecordAsync(
            await store.ChangeAsync(
                id,
                draft =>
                    draft with
                    {
                        ShareSecret = secret,
                        ShareExpires = time.Now() + lifetime,
                        ShareOrigin = origin.Value,
                    },
                cancellation
            ),
            lifetime is null ? "draft.unshared" : "draft.shared"
        );
    }

    private async Task<Result<ShareOrigin>> CreateShareOriginAsync(string id, CancellationToken cancellation)
    {
        var draft = await store.FindAsync(id, cancellation);
        if (!draft.Ok)
            return draft.Problem;
        if (draft.Value.ArticleId is not { } articleId)
            return new ShareOrigin(actor.Id, time.Now(), 0, null)
            {
                WasSourceKilled = await ShareOrigin.IsSourceKilledAsync(
                    draft.Value,
                    clients.Create(Actor.SiteReader).Articles
                ),
            };
        return (await api.Articles.FindAsync(articleId)).Then<ShareOrigin>(article => new ShareOrigin(
            actor.Id,
            time.Now(),
            article.Version,
            article.State
        ));
    }

    private Result<Draft> Check(Draft draft, DraftState state) =>
        DraftRules.FindObstacle(draft, state, actor) switch
        {
            null => draft,
            ("error.needsPublish" or "draft.error.notYours") and var key => new Problem(
                text[key],
                StatusCodes.Status403Forbidden
            ),
            var key => new Problem(text[key], StatusCodes.Status409Conflict),
        };

    private async Task<Result<Draft>> RecordAsync(Result<Draft> result, string action)
    {
        if (result.Value is { } draft)
            await audit.RecordAsync(actor, action, draft.Headline, draft.GetUrl());
        return result;
    }
}
