using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Intake.Review;

/// <summary>
/// Has an editor read the instructions of the photos that an item in review links. They are fetched only at its
/// release, because most items of a wire are never released.
/// </summary>
internal sealed class ReviewPhotos(PictureAttacher pictures, DocumentCollection<ReviewItem> reviews)
{
    /// <summary>
    /// The copy with the photos whose instructions the item shows. Status 409: it did not show all, and does now.
    /// </summary>
    public async Task<Result<PendingArticle>> AttachAsync(
        ReviewItem item,
        PendingArticle released,
        CancellationToken cancellation
    )
    {
        // An import has stored or reported each picture.
        if (released.Article.ImportedVersion is not null || !PictureAttacher.LacksCopies(released.Article))
            return released;
        var attached = await pictures.AttachPicturesAsync(released.Article, cancellation, hold: PhotoHold.None);
        if (attached.ShouldRetry || attached.Instructions is [])
            return released;
        var shown = item.Pending!.Doubts;
        var unread = attached.Instructions.Where(one => !shown.Contains(PhotoInstructions.Describe(one))).ToList();
        if (unread is [])
            return released with { Article = attached.Article };
        await reviews.ChangeAsync(item.Id, known => AddReasons(known, unread), cancellation);
        var quote = string.Join(" · ", unread);
        return new Problem(
            $"A photo has instructions: “{quote}” Read them, then release the item again.",
            StatusCodes.Status409Conflict
        ).WithCode("review.photo", ("instructions", quote));
    }

    private static ReviewItem AddReasons(ReviewItem item, List<string> instructions) =>
        item.Pending is { } held
            ? item with
            {
                Pending = held with
                {
                    Doubts = [.. held.Doubts.Union(instructions.Select(PhotoInstructions.Describe))],
                },
            }
            : item;
}
