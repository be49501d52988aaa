using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Publication.Fronts;
using Broadsheet.Publication.Library;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Publication;

/// <summary>Takes erased articles and deleted pictures out of fronts, static pages and the media library.</summary>
internal sealed class PublicationEraser(
    FrontStore fronts,
    MediaLibrary library,
    StorageClient storage,
    DocumentCollection<SiteRecordRow> rows,
    DocumentCollection<MediaEntry> entries
) : ModuleEraser
{
    private static readonly string[] KindsWithLinks =
    [
        SiteRecordKinds.Page,
        SiteRecordKinds.Settings,
        SiteRecordKinds.Sponsor,
        SiteRecordKinds.Redirect,
        SiteRecordKinds.RedirectPattern,
    ];

    public override async Task<IEnumerable<string>> FindKeptAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    )
    {
        var all = await fronts.ListAsync(cancellation);
        var chosen = all.SelectMany(front => front.ListBlocks()).SelectMany(block => block.ArticleIds);
        var slots = all.SelectMany(front => front.ListSlots());
        var records = await rows.ListAsync(new(SiteRecordRow.ByKind.In(KindsWithLinks)), cancellation);
        var linked = records.SelectMany(row => ArticleMentions.ListIds(row.Value));
        return linked
            .Concat(chosen)
            .Concat(slots.Select(slot => slot.ArticleId).OfType<string>())
            .Intersect(articleIds);
    }

    public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation) =>
        [
            .. await EraseFromFrontsAsync(erasure, cancellation),
            // A picture that outlives an expired item keeps its caption and credit.
            .. await library.PrepareErasureAsync(
                erasure.IsExpiry ? [] : erasure.ArticleIds,
                erasure.Media,
                cancellation
            ),
            .. erasure.IsExpiry ? await ListOwnMediaAsync(erasure.Media, cancellation) : [],
        ];

    public override async Task<IEnumerable<string>> ListMediaAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    ) =>
        (await fronts.ListAsync(cancellation))
            .SelectMany(front => front.ListSlots())
            .Where(slot => articleIds.Contains(slot.ArticleId))
            .Select(slot => slot.Picture?.MediaId)
            .OfType<string>();

    public override async Task RemovePictureAsync(string id, bool isDeleted, CancellationToken cancellation)
    {
        await fronts.RemovePictureAsync(id, null, cancellation);
        if (isDeleted)
            await library.RemoveAsync(id, cancellation);
    }

    // Returns the media that other slots keep. A withdrawn picture is not kept, even if the event of its withdrawal has
    // not arrived: once its article is erased, nothing would say that it is withdrawn, and readers would get it again.
    private async Task<IEnumerable<string>> EraseFromFrontsAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        var inSlots = (await fronts.EraseAsync(erasure.ArticleIds, erasure.Media, cancellation)).ToList();
        if (inSlots.Count == 0)
            return [];
        var statuses = await storage.Media.ListStatusesAsync(inSlots, cancellation).RequireAsync();
        var withdrawn = statuses.Where(status => status.IsWithdrawn).Select(status => status.Id).ToList();
        foreach (var id in withdrawn)
            await fronts.RemovePictureAsync(id, null, cancellation);
        return inSlots.Except(withdrawn);
    }

    // The files that somebody has uploaded, or has edited in the library. The picture of an expired item that a
    // restore has brought looks like an upload, but no article mentions it.
    private async Task<IEnumerable<string>> ListOwnMediaAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        var found = await entries.ListAsync(new(MediaEntry.ById.In(ids)), cancellation);
        return found
            .Where(entry => entry.IsEdited || entry is { Sections: null, Mentions: [_, ..] })
            .Select(entry => entry.Id);
    }
}
