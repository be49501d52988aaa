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
        var shaped = slots.Where(slot => slot.Shape is not null).Select(slot => slot.ArticleId).ToList();
        var named = articles
            .Where(one => shaped.Contains(one.Id))
            .SelectMany(one => one.RelatedIds ?? [])
            .Distinct()
            .ToList();
        var linked = named is [] ? [] : (await model.FindAsync(named, cancellation)).Where(IsPublic).ToList();
        // Every change of an article evicts the tag of home pages. The tag of a hidden article would give away its id.
        var isWaiting = articles.Count(IsPublic) + linked.Count < ids.Count + named.Count;
        List<string> tags = [GetTag(id), .. linked.Select(PageTags.ForArticle)];
        return new([.. slots.Select(slot => slot with { Picture = pictures.Apply(slot.Picture) })], articles, now)
        {
            IsPreview = isPreview,
            Blocks = blocks,
            Linked = linked,
            Tags = isWaiting ? [.. tags, PageTags.Home] : tags,
        };

        static bool IsPublic(Article article) => article.Status == ArticleStatus.Published;
    }
}
