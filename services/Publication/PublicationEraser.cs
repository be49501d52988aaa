using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Publication.Fronts;
using Broadsheet.Publication.Library;

namespace Broadsheet.Publication;

/// <summary>Takes erased articles and deleted pictures out of fronts, static pages and the media library.</summary>
internal sealed class PublicationEraser(FrontStore fronts, MediaLibrary library) : ModuleEraser
{
    public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation) =>
        [
            .. await fronts.EraseAsync(erasure.ArticleIds, erasure.Media, cancellation),
            .. await library.PrepareErasureAsync(erasure.ArticleIds, erasure.Media, cancellation),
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
}
