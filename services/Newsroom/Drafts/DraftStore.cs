using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts.Api;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>
/// Reads and changes the drafts that the request's actor reaches. It is the one authority that orders the saves of
/// several editors: the conditional write of the draft decides which comes first.
/// </summary>
internal sealed class DraftStore(
    DocumentCollection<Draft> drafts,
    DocumentCollection<DraftSave> saves,
    DocumentCollection<DraftVersion> versions,
    DraftSections sections,
    Actor actor,
    UiText text,
    TimeProvider time
)
{
    /// <summary>The most saves in one response. An editor that is further behind asks again.</summary>
    private const int MaxSaves = 200;

    private (string Id, string Revision)? expected;

    public async Task<Result<Draft>> FindAsync(string id, CancellationToken cancellation) =>
        Check(await sections.FollowAsync(await drafts.FindAsync(id, cancellation), cancellation));

    /// <summary>
    /// The problem of a request that names another version than the draft has; null if it names none.
    /// </summary>
    public Problem? CheckVersion(Draft draft, int? version) =>
        version is null || version == draft.Version ? null : DescribeOutdated();

    /// <summary>
    /// The problem of a request that names another revision than the draft has; else null. The request's first write of
    /// the draft then compares it again.
    /// </summary>
    public Problem? Expect(Draft draft, string revision)
    {
        expected = (draft.Id, revision);
        return CheckRevision(draft).Problem;
    }

    /// <summary>Adds a draft unless its id exists. Returns the one that is stored.</summary>
    public async Task<Result<Draft>> AddAsync(Draft draft, CancellationToken cancellation) =>
        Check(await drafts.UpsertAsync(draft.Id, known => known ?? draft, cancellation));

    /// <summary>Changes a draft as it is now. The change may run again, and may return a problem instead.</summary>
    public async Task<Result<Draft>> ChangeAsync(
        string id,
        Func<Draft, Result<Draft>> change,
        CancellationToken cancellation
    )
    {
        if (actor.Sections is not null && await FindAsync(id, cancellation) is { Ok: false } refusal)
            return refusal;
        Result<Draft> result = default;
        await drafts.UpsertAsync(
            id,
            known => (result = Check(known).Then(CheckRevision).Then(change)).Value ?? known,
            cancellation
        );
        if (result.Ok && expected?.Id == id)
            expected = null;
        return result;
    }

    private Result<Draft> CheckRevision(Draft draft) =>
        expected is var (id, revision) && id == draft.Id && revision != DraftReport.Describe(draft).Revision
            ? DescribeOutdated()
            : draft;

    public Problem DescribeOutdated() => new(text["draft.error.outdated"], StatusCodes.Status412PreconditionFailed);

    /// <summary>Stores the next version on top of the one that was read; 409 if another has come since.</summary>
    /// <param name="read">The draft as it was read.</param>
    /// <param name="steps">The editor's steps; null if the change replaces the content.</param>
    /// <param name="change">Sets the content.</param>
    /// <param name="cancellation">Cancels the write.</param>
    public async Task<Result<Draft>> AppendAsync(
        Draft read,
        string? steps,
        Func<Draft, Draft> change,
        CancellationToken cancellation
    )
    {
        // Copied before it is overwritten, so that a crash between the two writes leaves no gap.
        if (read.LastSave is { } last)
            await saves.SetAsync(last, cancellation);
        await KeepVersionAsync(read, change(read).Article, isReplaced: steps is null, cancellation);
        return await ChangeAsync(
            read.Id,
            draft =>
            {
                if (draft.Version != read.Version)
                    return new Problem(text["draft.error.outdated"], StatusCodes.Status409Conflict);
                var next = change(draft) with { Version = draft.Version + 1 };
                var save = new DraftSave(DraftSave.GetId(next.Id, next.Version), time.Now(), steps, null);
                return steps is null
                    ? next with
                    {
                        Document = null,
                        LastSave = save with { Article = next.Article },
                    }
                    : next with
                    {
                        LastSave = save,
                    };
            },
            cancellation
        );
    }

    /// <summary>The saves after a version, in order; null if some of them are no longer stored.</summary>
    public async Task<IReadOnlyList<DraftSave>?> ListSavesAsync(Draft draft, int after, CancellationToken cancellation)
    {
        if (after >= draft.Version)
            return after == draft.Version ? [] : null;
        var count = Math.Min(draft.Version - after, MaxSaves);
        var found =
            count == 1
                ? []
                : await saves.ListAsync(
                    SelectSaves(draft.Id, after, Math.Min(after + count, draft.Version - 1)),
                    cancellation
                );
        if (after + count == draft.Version)
            found = [.. found, draft.LastSave!];
        return found.Count == count ? found : null;
    }

    public async Task RemoveAsync(string id, CancellationToken cancellation)
    {
        await drafts.RemoveAsync(
            new DocumentQuery<Draft>(Draft.ById.Is(id), Draft.ByState.Is(DraftState.Binned)),
            cancellation
        );
        await saves.RemoveAsync(SelectSaves(id, 0, int.MaxValue), cancellation);
        await versions.RemoveAsync(SelectVersions(id), cancellation);
    }

    public static DocumentQuery<DraftSave> SelectSaves(string id, int after, int last) =>
        new(DraftSave.ById.GreaterThan(DraftSave.GetId(id, after)), DraftSave.ById.AtMost(DraftSave.GetId(id, last)));

    /// <summary>The earlier texts of a draft, up to a version.</summary>
    public static DocumentQuery<DraftVersion> SelectVersions(string id, int last = int.MaxValue) =>
        new(DraftVersion.ById.GreaterThan(id + ":"), DraftVersion.ById.AtMost(DraftSave.GetId(id, last)));

    private async Task KeepVersionAsync(Draft draft, string next, bool isReplaced, CancellationToken cancellation)
    {
        var now = time.Now();
        if (next == draft.Article || DraftArticle.IsBlank(draft.Article))
            return;
        if (!isReplaced && draft.Editing?.NeedsVersion(actor.Name, now, draft.Article, next) == false)
            return;
        var version = new DraftVersion(
            DraftSave.GetId(draft.Id, draft.Version),
            draft.Version,
            draft.Editing?.Until ?? draft.Changed,
            draft.Editing?.Authors ?? [],
            draft.Article
        )
        {
            Kept = now,
        };
        await versions.SetAsync(version, cancellation);
    }

    private Result<Draft> Check(Draft? draft) =>
        draft is null ? new Problem(text["error.notFound"], StatusCodes.Status404NotFound)
        : actor.Reaches(draft.SectionPath) ? draft
        : new Problem(text["error.section"], StatusCodes.Status403Forbidden);
}
