using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Rendering.Fronts;

/// <summary>Reads the slots of fronts with their articles. Launches and ends follow this process's clock.</summary>
internal sealed class FrontReader(SiteRecords records, IReadModel model, PictureRules pictures, TimeProvider time)
{
    /// <summary>Tag of a front's page.</summary>
    public static string GetTag(string id) => "front:" + Uri.EscapeDataString(id);

    /// <summary>The front that readers get now. One without slots costs no query.</summary>
    public Task<CuratedFront> ReadLiveAsync(string id, CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        var front = records.Find<Front>(SiteRecordKinds.Front, id) ?? new([], []);
        return ReadAsync(id, front.GetSlots(now), front.GetBlocks(now), now, isPreview: false, cancellation);
    }

    public Task<CuratedFront> ReadPreviewAsync(FrontPreviewOrder order, CancellationToken cancellation) =>
        ReadAsync(order.Id, order.Slots, order.Blocks, order.At, isPreview: true, cancellation);

    private async Task<CuratedFront> ReadAsync(
        string id,
        IReadOnlyList<FrontSlot> slots,
        IReadOnlyList<FrontBlock> blocks,
        DateTimeOffset now,
        bool isPreview,
        CancellationToken cancellation
    )
    {
        List<string> ids = [.. slots.Select(slot => slot.ArticleId).OfType<string>()];
        var articles = ids.Count == 0 ? [] : await model.FindAsync(ids, cancellation);
        // Every change of an article evicts the tag of home pages. The tag of a hidden article would give away its id.
        var isWaiting = articles.Count(article => article.Status == ArticleStatus.Published) < ids.Count;
        return new([.. slots.Select(slot => slot with { Picture = pictures.Apply(slot.Picture) })], articles, now)
        {
            IsPreview = isPreview,
            Blocks = blocks,
            Tags = isWaiting ? [GetTag(id), PageTags.Home] : [GetTag(id)],
        };
    }
}
