using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Fronts;

/// <summary>
/// Takes pictures that left the site with their article out of the slots of other articles, where they would no longer
/// load. The article's own slot keeps its picture, because both return together.
/// </summary>
internal sealed class FrontFollower(
    DocumentCollection<FrontDocument> documents,
    FrontStore store,
    FrontSlotChecker checker,
    FollowerContext context
) : RecipientFollower<FrontDocument>("front-catch-up", context)
{
    public override async Task<IReadOnlyList<FrontDocument>> ListAsync(CancellationToken cancellation) =>
        [.. (await store.ListAsync(cancellation)).Where(front => front.HasPictures())];

    protected override DateTimeOffset GetPosition(FrontDocument front) =>
        front.CaughtUp ?? StartedAt - LookBackAfterJump;

    protected override Task SavePositionAsync(
        FrontDocument front,
        DateTimeOffset position,
        CancellationToken stopping
    ) => documents.ChangeAsync(front.Id, known => known with { CaughtUp = position }, stopping);

    protected override async Task ApplyAsync(
        IReadOnlyList<FrontDocument> fronts,
        IReadOnlyList<ArticlePublished> changes,
        DateTimeOffset? exportedAt,
        CancellationToken cancellation
    )
    {
        var used = fronts.SelectMany(front => front.ListSlots(), (_, slot) => slot.Picture?.MediaId).ToHashSet();
        var withdrawn = changes.Select(change => change.Article).Where(one => one.Status == ArticleStatus.Withdrawn);
        foreach (var article in withdrawn)
        foreach (var picture in article.Pictures.Where(one => one.MediaId is not null && used.Contains(one.MediaId)))
            if (await checker.IsWithdrawnAsync(picture, cancellation))
                await store.RemovePictureAsync(picture.MediaId!, article.Id, cancellation);
    }
}
