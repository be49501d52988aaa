using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Urls;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Fronts;

/// <summary>Stores fronts, and keeps each one's site record equal to its launches.</summary>
internal sealed class FrontStore(
    DocumentCollection<FrontDocument> documents,
    DocumentCollection<SiteRecordRow> recordRows,
    SiteRecordStore records,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public Task<IReadOnlyList<FrontDocument>> ListAsync(CancellationToken cancellation) =>
        documents.ScanAsync(cancellation);

    /// <summary>
    /// Reads a front; an untouched one has version 1. Also finishes a launch whose process ended before it had written
    /// the site record, so that no editor is shown a launch that readers do not get.
    /// </summary>
    public async Task<FrontDocument> ReadAsync(string id, CancellationToken cancellation) =>
        await documents.FindAsync(id, cancellation) is { } known ? await PublishAsync(known) : new(id);

    /// <summary>Changes a front. If a version is given and the front has another, the status is 412.</summary>
    public async Task<Result<FrontDocument>> ChangeAsync(
        string id,
        int? version,
        string by,
        Func<FrontDocument, Result<FrontDocument>> change,
        CancellationToken cancellation
    )
    {
        Problem? problem = null;
        var stored = await documents.UpsertAsync(
            id,
            known =>
            {
                var front = known ?? new(id);
                var next = version is null || front.Version == version ? change(front) : DescribeConflict(front);
                problem = next.Problem;
                return !next.Ok || ReferenceEquals(next.Value, front)
                    ? known
                    : next.Value with
                    {
                        Version = front.Version + 1,
                        ChangedBy = by,
                        CaughtUp = front.HasPictures() ? front.CaughtUp : time.Now(),
                    };
            },
            cancellation
        );
        if (problem is not null)
            return problem;
        return stored is null ? new FrontDocument(id) : await PublishAsync(stored);
    }

    /// <summary>The problem of a request that names another version than the front's.</summary>
    public static Problem DescribeConflict(FrontDocument front) =>
        new(
            "The front has changed since it was read, and this request changed nothing. Read it again, then repeat "
                + "the change.",
            StatusCodes.Status412PreconditionFailed
        )
        {
            Extensions = new Dictionary<string, object?> { ["version"] = front.Version, ["by"] = front.ChangedBy },
        };

    /// <summary>Removes the slots of erased articles. Returns those of the media that other slots have.</summary>
    public async Task<IEnumerable<string>> EraseAsync(
        IReadOnlyList<string> articleIds,
        IReadOnlyList<string> media,
        CancellationToken cancellation
    )
    {
        var fronts = await RewriteAsync(
            front =>
                front
                    .Rewrite(slot => articleIds.Contains(slot.ArticleId) ? null : slot)
                    .RewriteBlocks(block =>
                        block.Table is not null && block.ArticleIds.All(articleIds.Contains) ? null : block
                    )
                    .RewriteBlocks(block => block with { ArticleIds = [.. block.ArticleIds.Except(articleIds)] }),
            cancellation
        );
        if (fronts.Count > 0 && articleIds.Count > 0)
            await recordRows.Journal!.NoteRemovalAsync(SiteRecordRow.Schema.Name, cancellation);
        var slots = fronts.SelectMany(front => front.ListSlots());
        return media.Intersect(slots.Select(slot => slot.Picture?.MediaId).OfType<string>());
    }

    /// <summary>Takes a picture out of all slots, except those of one article.</summary>
    public Task RemovePictureAsync(string mediaId, string? exceptArticleId, CancellationToken cancellation) =>
        RewriteAsync(
            front =>
                front.Rewrite(slot =>
                    slot.Picture?.MediaId == mediaId && slot.ArticleId != exceptArticleId
                        ? slot with
                        {
                            Picture = null,
                        }
                        : slot
                ),
            cancellation
        );

    /// <summary>Gives blocks the new names of their terms, because another term may take a former name.</summary>
    public Task FollowMovesAsync() =>
        RewriteAsync(
            front => front.RewriteBlocks(block => block.FollowMoves(site.Value.GetTaxonomy())),
            CancellationToken.None
        );

    /// <summary>Moves the fronts of a renamed section and its subsections to their new ids in all editions.</summary>
    public async Task FollowRenameAsync(IReadOnlyList<string> from, IReadOnlyList<string> to)
    {
        var fronts = await documents.ScanAsync(CancellationToken.None);
        foreach (var edition in site.Value.Editions.Select(edition => edition.Segment).Append(""))
        {
            var (former, present) = (GetId(from, edition), GetId(to, edition));
            if (former == present)
                continue;
            foreach (
                var front in fronts.Where(one => (one.Id + ".").StartsWith(former + ".", StringComparison.Ordinal))
            )
            {
                var id = present + front.Id[former.Length..];
                // The copy comes first, so that a crash loses nothing.
                var moved = await documents.UpsertAsync(
                    id,
                    known => front with { Id = id, Version = Math.Max(front.Version, known?.Version ?? 0) + 1 },
                    CancellationToken.None
                );
                await PublishAsync(moved!);
                await RemoveAsync(front.Id);
            }
        }

        string GetId(IReadOnlyList<string> names, string edition) =>
            FrontId.ForSection(ArticleAddress.CreateSectionPath(names, edition, site.Value));
    }

    public async Task RemoveAsync(string id)
    {
        await documents.RemoveAsync(id, CancellationToken.None);
        await PublishAsync(new(id));
    }

    private async Task<List<FrontDocument>> RewriteAsync(
        Func<FrontDocument, FrontDocument> change,
        CancellationToken cancellation
    )
    {
        var fronts = new List<FrontDocument>();
        foreach (var listed in await documents.ScanAsync(cancellation))
            if (await documents.RedactAsync(listed.Id, Rewrite, cancellation) is { } stored)
                fronts.Add(await PublishAsync(stored));
        return fronts;

        FrontDocument Rewrite(FrontDocument known) =>
            change(known) is var next && !ReferenceEquals(next, known)
                ? next with
                {
                    Version = known.Version + 1,
                    ChangedBy = null,
                }
                : known;
    }

    // Another process may publish a newer version meanwhile, so the last writer checks that it wrote the newest. It is
    // never cancelled, because the document is stored already.
    private async Task<FrontDocument> PublishAsync(FrontDocument front)
    {
        for (var published = front; ; )
        {
            var record = published.ToRecord(time.Now());
            var written = await records.ChangeAsync<Front>(
                SiteRecordKinds.Front,
                front.Id,
                known => ToJson(known) == ToJson(record) ? known : record,
                null,
                CancellationToken.None
            );
            if (!written.Ok)
                throw new InvalidOperationException(written.Problem.Detail);
            var newest = await documents.FindAsync(front.Id, CancellationToken.None) ?? new(front.Id);
            if (newest.Version == published.Version)
                return front;
            published = newest;
        }

        static string ToJson(Front? record) => JsonSerializer.Serialize(record, JsonDefaults.Options);
    }
}
