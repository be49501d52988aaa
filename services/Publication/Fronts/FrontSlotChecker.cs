using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Terms;
using Broadsheet.Text;

namespace Broadsheet.Publication.Fronts;

/// <summary>
/// Checks the slots of a request. Articles and pictures that the front has already are not looked up again, so that a
/// draft can be rearranged after a takedown and while Storage is down.
/// </summary>
internal sealed class FrontSlotChecker(StorageClient storage, SiteRecords records, TimeProvider time)
{
    private const int IdLength = 16;

    private static Problem TooLong =>
        new Problem($"headline: give at most {FrontSlot.MaxHeadline} characters.")
            .WithCode("tooLong", ("count", FrontSlot.MaxHeadline))
            .At("headline");

    /// <param name="request">The draft that was sent.</param>
    /// <param name="front">The front as it is.</param>
    /// <param name="sections">The client's <see cref="SectionLimit"/>.</param>
    /// <param name="cancellation">Cancels the lookups.</param>
    public async Task<Result<List<FrontSlot>>> CheckAsync(
        FrontDraftRequest request,
        FrontDocument front,
        string? sections,
        CancellationToken cancellation
    )
    {
        if (request is { Slots: null, Blocks: not null })
            return front.Draft.ToList();
        if (request.Slots is not { Count: <= Front.MaxSlots } sent)
            return new Problem($"slots: give a list of at most {Front.MaxSlots} slots; [] removes them all.");
        var slots = new List<FrontSlot>();
        // The draft and the latest launches come first, because a confirmation changes only those.
        List<FrontSlot> known = [.. front.Draft, .. front.ListSlots().Reverse()];
        foreach (var (index, one) in sent.Index())
        {
            var slot = await CheckAsync(one ?? new(), known, sections, cancellation);
            if (slot.Value?.ArticleId is { } id && slots.Exists(other => other.ArticleId == id))
                slot = new Problem("articleId: an earlier slot has this article. Remove one of them.").WithCode(
                    "front.twice"
                );
            if (!slot.Ok)
                return slot.Problem.Prefix($"slots[{index}].").At($"slots[{index}]");
            slots.Add(slot.Value);
        }
        // Backfill follows the last pin anyway.
        return slots[..(slots.FindLastIndex(slot => slot.ArticleId is not null) + 1)];
    }

    /// <summary>A slot with the headline of a request, for its article as that is now.</summary>
    public async Task<Result<FrontSlot>> CheckHeadlineAsync(
        FrontHeadlineRequest request,
        string? sections,
        CancellationToken cancellation
    )
    {
        if (request is not { ArticleId: { } id, Replaces: { Length: > 0 } replaced })
            return new Problem("Give articleId, and the slot's present headline as replaces.");
        var headline = PlainText.ToLine(request.Headline) ?? replaced;
        if (headline.Length > FrontSlot.MaxHeadline)
            return TooLong;
        var article = await FindArticleAsync(id, sections, cancellation);
        if (!article.Ok)
            return article.Problem with { Detail = "articleId: " + article.Problem.Detail };
        return new FrontSlot
        {
            ArticleId = article.Value.Id,
            Headline = headline,
            HeadlineBasis = SlotHeadlines.GetBasis(article.Value),
        };
    }

    /// <summary>Whether readers are refused a picture, because all articles that have it are off the site.</summary>
    public async Task<bool> IsWithdrawnAsync(Picture picture, CancellationToken cancellation)
    {
        if (records.Find<PictureRule>(SiteRecordKinds.Picture, picture.MediaId!)?.RightsEnd <= time.GetUtcNow())
            return true;
        var statuses = await storage.Media.ListStatusesAsync([picture.MediaId!], cancellation).RequireAsync();
        return statuses.Any(status => status.IsWithdrawn || !status.IsStored);
    }

    private async Task<Result<FrontSlot>> CheckAsync(
        FrontSlotRequest sent,
        List<FrontSlot> known,
        string? sections,
        CancellationToken cancellation
    )
    {
        var slot = new FrontSlot
        {
            ArticleId = sent.ArticleId,
            Headline = PlainText.ToLine(sent.Headline),
            Shape = sent.Shape,
            Until = sent.Until?.ToUniversalTime().TruncateToMilliseconds(),
        };
        if (slot.Shape is { } shape && !Enum.IsDefined(shape))
            return new Problem("shape: give Banner or Package, or leave it out.");
        if (slot.ArticleId is null)
            return slot is { Headline: null, Until: null, Shape: null } && sent.Picture is null
                ? slot
                : new Problem("articleId: give one. An automatic slot has no headline, picture, shape or end.");
        if (slot.Headline?.Length > FrontSlot.MaxHeadline)
            return TooLong;
        var earlier = known.FindAll(other => other.ArticleId == slot.ArticleId);
        if (slot.Until <= time.Now() && !earlier.Exists(other => other.Until == slot.Until))
            return new Problem("until: this time has passed. Give a later one, or leave it out.")
                .WithCode("timePassed")
                .At("until");
        if (earlier.Count == 0)
        {
            var article = await FindArticleAsync(slot.ArticleId, sections, cancellation);
            if (!article.Ok)
                return article.Problem with { Detail = "articleId: " + article.Problem.Detail };
            slot = slot with { ArticleId = article.Value.Id };
        }
        if (slot.Headline is not null)
            slot = slot with { HeadlineBasis = await FindBasisAsync(slot, earlier, cancellation) };
        if (sent.Picture is not { MediaId: var mediaId })
            return slot;
        var picture = earlier.Find(other => other.Picture is { } own && own.MediaId == mediaId)?.Picture
            ?? await FindPictureAsync(mediaId, cancellation);
        return picture.Ok
            ? slot with
            {
                Picture = picture.Value,
            }
            : picture.Problem with
            {
                Detail = "picture.mediaId: " + picture.Problem.Detail,
            };
    }

    // Sending a headline again, as every move of a slot does, is no confirmation.
    private async Task<string?> FindBasisAsync(FrontSlot slot, List<FrontSlot> earlier, CancellationToken cancellation)
    {
        if (earlier.Find(other => other.Headline == slot.Headline) is { } same)
            return same.HeadlineBasis;
        var state = await storage.FindSettledStateAsync(slot.ArticleId!, cancellation).OrNullIfMissingAsync();
        return state is null ? null : SlotHeadlines.GetBasis(state.Article);
    }

    /// <summary>An article that may be placed. One under embargo shows when its embargo ends.</summary>
    public async Task<Result<Article>> FindArticleAsync(string id, string? sections, CancellationToken cancellation)
    {
        var missing = new Problem("there is no article with this id.").WithCode("article.offSite");
        if (id.Length != IdLength || !id.All(char.IsAsciiLetterOrDigit))
            return missing;
        if (await storage.FindSettledStateAsync(id, cancellation).OrNullIfMissingAsync() is not { } state)
            return missing;
        if (state.State != ArticleStates.Published && !SectionLimit.Includes(sections, state.Article))
            return missing;
        return state.State is ArticleStates.Published or ArticleStates.Embargoed
            ? state.Article
            : new Problem(
                "this article is off the site. Publish or revive it first.",
                StatusCodes.Status409Conflict
            ).WithCode("article.offSite");
    }

    /// <summary>An uploaded picture that may be shown, with its size.</summary>
    public async Task<Result<Picture>> FindPictureAsync(string? id, CancellationToken cancellation)
    {
        if (!Rendition.IsMediumId(id))
            return new Problem("give the id of an uploaded picture, 32 hexadecimal digits.");
        var found = await storage.Media.FindAsync(id!, cancellation);
        if (found.Value is not { } medium)
            return found.Problem! with { Status = StatusCodes.Status400BadRequest };
        var picture = new Picture
        {
            MediaId = medium.Id,
            Width = medium.Width,
            Height = medium.Height,
            Colour = medium.Colour,
            Focus = medium.Focus,
        };
        return await IsWithdrawnAsync(picture, cancellation)
            ? new Problem("this picture left the site with its article. Choose another one.").WithCode("picture.gone")
            : picture;
    }
}
