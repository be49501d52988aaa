using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>
/// One exchange with an open editor: takes its steps and its cursor, and gives it those of the others. The server does
/// not understand steps. It only orders them, and the editor sends the resulting text with them.
/// </summary>
internal sealed class DraftSync(
    DraftStore store,
    DocumentCollection<DraftPresence> presence,
    Actor actor,
    UiText text,
    TimeProvider time
)
{
    private const int MaxTab = 64;
    private const string NoSteps = "[]";

    // An idle editor asks every few seconds. Writing each time would keep the disk busy.
    private static readonly TimeSpan PresenceRenewal = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PresenceLifetime = TimeSpan.FromSeconds(15);

    /// <summary>Answers 409 with the missing saves if the steps are not on top of the newest version.</summary>
    public async Task<IResult> ExchangeAsync(string id, SyncRequest request, CancellationToken cancellation)
    {
        if (request.Version < 0 || request.Tab is not { Length: > 0 and <= MaxTab })
            return new Problem(text["error.json", "$"]).ToResult();
        var found = await store.FindAsync(id, cancellation);
        var isSaved = false;
        if (request.Save is { } save && found.Value?.Version == request.Version)
        {
            var json = DraftArticle.Serialize(save.Article);
            // A new version of the same text would outdate the publishing dialog that a colleague has open.
            var isUnchanged = save.Steps == NoSteps && json == found.Value.Article;
            var saved = isUnchanged
                ? found
                : await store.AppendAsync(
                    found.Value,
                    save.Steps,
                    draft => DraftRules.Edit(draft, json, actor, time.Now()) with { Document = save.Document },
                    cancellation
                );
            isSaved = saved.Ok;
            found = isSaved ? saved : await store.FindAsync(id, cancellation);
        }
        if (found.Value is not { } current)
            return found.Problem!.ToResult();
        if (await store.ListSavesAsync(current, request.Version, cancellation) is not { } saves)
            return new Problem(text["draft.error.outdated"], StatusCodes.Status410Gone).ToResult();
        var others = await ExchangePresenceAsync(
            current,
            request,
            isSaved ? current.Version : request.Version,
            cancellation
        );
        return Results.Json(
            new
            {
                Saves = saves.Select(one => new { one.Steps, one.Article }),
                Draft = DraftReport.Describe(current),
                People = others.Select(other => new
                {
                    other.Name,
                    other.Version,
                    other.Cursor,
                }),
            },
            statusCode: request.Save is null || isSaved ? StatusCodes.Status200OK : StatusCodes.Status409Conflict
        );
    }

    private async Task<IEnumerable<DraftPresence>> ExchangePresenceAsync(
        Draft draft,
        SyncRequest request,
        int version,
        CancellationToken cancellation
    )
    {
        var own = new DraftPresence(
            $"{draft.Id}:{actor.Id}:{request.Tab}",
            draft.Id,
            actor.Name,
            version,
            request.Cursor ?? 0,
            time.Now()
        );
        if (request.Cursor is null)
        {
            await presence.RemoveAsync(own.Id, cancellation);
            return [];
        }
        var all = await presence.ListAsync(
            new(DraftPresence.ByDraftId.Is(draft.Id), DraftPresence.BySeen.GreaterThan(own.Seen - PresenceLifetime)),
            cancellation
        );
        var known = all.FirstOrDefault(other => other.Id == own.Id);
        var isWatched = all.Any(other => other != known);
        if (
            known is null
            || own.Seen - known.Seen > PresenceRenewal
            || (isWatched && known with { Seen = own.Seen } != own)
        )
            await presence.SetAsync(own, cancellation);
        return all.Where(other => other != known);
    }

    /// <summary>An editor's state.</summary>
    /// <param name="Version">The newest version that it has.</param>
    /// <param name="Tab">Tells apart the browser tabs of one person.</param>
    /// <param name="Cursor">Position of its cursor; null if nobody looks at it.</param>
    /// <param name="Save">Its changes on top of that version, if any.</param>
    internal sealed record SyncRequest(int Version, string? Tab, int? Cursor, SentSave? Save);

    /// <summary>Steps, and the document and the article that they lead to.</summary>
    internal sealed record SentSave
    {
        public required string Steps { get; init; }
        public required string Document { get; init; }
        public required JsonObject Article { get; init; }
    }
}
