using Broadsheet.Contracts;
using MassTransit;

namespace Broadsheet.Publication.Fronts;

/// <summary>
/// Takes pictures that left the site with their article out of the slots of other articles, where they would no longer
/// load. The article's own slot keeps its picture, because both return together.
/// </summary>
internal sealed class DropFrontPictures(FrontStore store, FrontSlotChecker checker)
    : IConsumer<ArticleWithdrawn>,
        IConsumer<EventBatch<ArticleWithdrawn>>
{
    public Task Consume(ConsumeContext<ArticleWithdrawn> context) =>
        DropAsync([context.Message], context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticleWithdrawn>> context) =>
        DropAsync(context.Message.Events, context.CancellationToken);

    private async Task DropAsync(IReadOnlyList<ArticleWithdrawn> withdrawals, CancellationToken cancellation)
    {
        var pictures = withdrawals
            .SelectMany(
                withdrawal => withdrawal.Article.Pictures,
                (withdrawal, picture) => (withdrawal.Article.Id, Picture: picture)
            )
            .Where(use => use.Picture.MediaId is not null)
            .ToList();
        if (pictures.Count == 0)
            return;
        var slots = (await store.ListAsync(cancellation)).SelectMany(front => front.ListSlots());
        var used = slots.Select(slot => slot.Picture?.MediaId).ToHashSet();
        foreach (var (articleId, picture) in pictures.Where(use => used.Contains(use.Picture.MediaId)))
            if (await checker.IsWithdrawnAsync(picture, cancellation))
                await store.RemovePictureAsync(picture.MediaId!, articleId, cancellation);
    }
}
