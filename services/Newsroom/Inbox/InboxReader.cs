using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Inbox;

/// <summary>Reads the review queue and the proposals through the article API.</summary>
internal sealed class InboxReader(IngestionClient api, UiText text, TimeProvider time)
{
    private const int PageSize = 100;

    private Problem Gone => new(text["inbox.gone"], StatusCodes.Status410Gone);

    /// <summary>Proposals come first, because readers have the text that they correct. Then the newest items.</summary>
    public async Task<Result<InboxList>> ListAsync(bool isRejected, string? after)
    {
        var state = isRejected ? ArticleStates.Rejected : ArticleStates.Review;
        var queue = await api.Articles.ListAsync(new(PageSize, state, after));
        if (!queue.Ok)
            return queue.Problem;
        var proposals =
            isRejected || after is not null
                ? new ArticleListPage([], null)
                : await api.Articles.ListAsync(new(PageSize) { HasProposals = true });
        return proposals.Then<InboxList>(page => new InboxList(
            [
                .. page.Articles.Select(article => new InboxRow(article, IsProposal: true)),
                .. queue.Value.Articles.Select(article => new InboxRow(article, IsProposal: false)),
            ],
            isRejected,
            queue.Value.Next
        ));
    }

    /// <summary>An article's item in review, or its first proposal. Status 410: it waits no longer.</summary>
    public async Task<Result<InboxItem>> FindAsync(string id, bool isProposal)
    {
        var details = await api.Articles.FindAsync(id);
        var item =
            !details.Ok ? details.Problem
            : isProposal ? await FindProposalAsync(details.Value)
            : ToItem(details.Value);
        return item.Problem?.Status == StatusCodes.Status404NotFound ? Gone : item;
    }

    private Result<InboxItem> ToItem(ArticleDetails details) =>
        details.ReadReview() is { } review && (review.Article ?? details.ReadArticle()) is { } article
            ? new InboxItem
            {
                Id = details.Id,
                State = review.State,
                Tag = review.Tag,
                Version = details.Version,
                Article = article,
                Received = review.Since,
                Embargo = article.Embargo > time.Now() ? article.Embargo : null,
                Difference = review.Difference,
                Review = review,
            }
            : Gone;

    private async Task<Result<InboxItem>> FindProposalAsync(ArticleDetails details)
    {
        var listed = await api.Articles.ListProposalsAsync(details.Id);
        if (listed.Value is not [var proposal, ..])
            return listed.Problem ?? Gone;
        // The version was read before this difference, so a decision on it fails if an edit came between them.
        var preview = await api.Articles.PreviewProposalAsync(details.Id, proposal.Id);
        return preview.Then<InboxItem>(taken => new InboxItem
        {
            Id = details.Id,
            State = "proposal",
            Tag = proposal.Id,
            Version = details.Version,
            Article = taken.ReadArticle() with { Source = proposal.Article.Source },
            Received = proposal.Received,
            Embargo = proposal.Article.Embargo > time.Now() ? proposal.Article.Embargo : null,
            Difference = taken.Difference,
            DroppedEmbargo = proposal.DroppedEmbargo,
        });
    }
}
