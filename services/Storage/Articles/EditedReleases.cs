using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Decides on an item that the desk has edited in review. Receiving the source's copy and editing it are one decision,
/// so no version has the unedited text.
/// </summary>
internal static class EditedReleases
{
    /// <summary>A new article that the desk keeps, with the source's text beside it.</summary>
    public static StoredArticle CreateArticle(ArticleReceived received, ReviewEdit edit, DateTimeOffset now)
    {
        var original = ReceivedCopies.CreateArticle(received with { Article = edit.Original }, now);
        return ArticleEdits.KeepByDesk(original, now) with
        {
            Article = received.Article with { Names = [] },
            IsFromSource = !received.Origin!.IsDesk,
            EditedInReview = edit.Decided,
        };
    }

    /// <summary>The article with the fields that the source or the desk changed. The others stay as they are.</summary>
    public static StoredArticle Apply(
        StoredArticle current,
        ArticleReceived received,
        ReviewEdit edit,
        DateTimeOffset now
    )
    {
        // A repetition must not undo later edits. It may bring pictures that arrived late.
        if (!StoredTimes.Follows(edit.Decided, current.EditedInReview, now))
            return AddPictures(current, received.Article);
        var kept = ArticleEdits.KeepByDesk(current, now) with { EditedInReview = edit.Decided };
        var (next, proposed) = ReceiveOriginal(kept, received with { Article = edit.Original }, now);
        var edited = received.Article;
        var content = ReceivedCopies.ReplaceContent(next, edited) with { FirstPublished = edited.FirstPublished };
        // The site's own text, which only waited for approval, states the whole article.
        if (received.Origin!.IsDesk)
            proposed = ArticleMerge.FindChanges(next.Article, content);
        var change = new PlannedChange
        {
            Id = next.ShownId,
            Time = now,
            By = received.Origin.By,
            Note = received.Origin.Note,
            From = next.Article,
            To = content,
            Fields = [.. proposed.Union(edit.Fields).Except([ArticleMerge.Embargo])],
            IsDesk = true,
        };
        if (current.IsPublic && edited.Embargo > now)
            return ArticleSchedule.PutPlan(next, change with { Time = edited.Embargo.Value });
        next = ArticleEdits.ApplyChange(next, change, now);
        var embargo = edited.Embargo == edit.Original.Embargo ? next.Article.Embargo : edited.Embargo;
        return next.Change(next.Article with { Embargo = embargo }, change.By, change.Note);
    }

    // Keeps the source's copy beside the article and follows its orders. Returns the fields that the source changed.
    private static (StoredArticle, IReadOnlyList<string>) ReceiveOriginal(
        StoredArticle current,
        ArticleReceived received,
        DateTimeOffset now
    )
    {
        var copy = received.Article;
        if (CopyProposals.KeepBeside(current, received) is not { } next)
            return (current, []);
        var proposal = next.Others.FirstOrDefault(other => other.IsProposal && other.Article.Id == copy.Id);
        if (proposal is not null)
            next = CopyProposals.Ignore(next, proposal.ProposalId).Value!;
        return (
            copy.Id == current.ShownId ? SourceOrders.Apply(next, copy, current.CopyOf(copy.Id), now) : next,
            proposal is null ? [] : CopyProposals.FindFields(proposal)
        );
    }

    private static StoredArticle AddPictures(StoredArticle current, Article received) =>
        LocalPictures.CarryOver(current.Article, received) is var illustrated
        && ArticlePictures.CountFetched(illustrated) > ArticlePictures.CountFetched(current.Article)
            ? current with
            {
                Article = illustrated,
            }
            : current;
}
