using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// Rules for copies that must not reach readers by themselves, because the article is killed or kept by the desk. The
/// latest copy of each source is kept beside the article. If it brings new words, it is a proposal to the desk.
/// </summary>
internal static class CopyProposals
{
    private const int MaxWholeCopies = 20;

    public static Problem TimePassed { get; } =
        new Problem("time: this time has passed. Give a later one, or leave it out to take the proposal now.")
            .WithCode("timePassed")
            .At("time");

    /// <summary>The proposals that wait for the desk. A dropped embargo comes first, because it is urgent.</summary>
    public static IEnumerable<ListedProposal> List(StoredArticle stored)
    {
        if (OmittedEmbargo.FindProposal(stored) is { } release)
            yield return release;
        foreach (var other in stored.Others.Where(other => other.IsProposal))
            yield return new(
                other.ProposalId,
                other.Article.Source.Name,
                other.Newest.ReceivedAt,
                other.Article.Status,
                other.Article.Headline,
                other.Article.Standfirst,
                other.Article.Body,
                FindFields(other),
                other.Article
            );
    }

    /// <summary>The number of proposals, without the work of comparing their texts.</summary>
    public static int Count(StoredArticle stored) =>
        stored.Others.Count(other => other.IsProposal) + (OmittedEmbargo.FindProposal(stored) is null ? 0 : 1);

    /// <summary>The article with the copy beside it, or null if the copy is not newer than the known one.</summary>
    public static StoredArticle? KeepBeside(StoredArticle current, ArticleReceived received)
    {
        var stamp = CopyStamp.FromCopy(received, isFirst: false);
        var (id, isWithdrawn) = (received.Article.Id, received.Article.Status == ArticleStatus.Withdrawn);
        var previous = current.Others.FirstOrDefault(other => other.Article.Id == id);
        var isShown = id == (current.Lead ?? current.Id);
        if (stamp.CompareTo(previous?.Newest ?? (isShown ? current.Newest : null)) <= 0)
            return null;
        var before = previous?.Article ?? (isShown ? current.Article : null);
        var text =
            isWithdrawn && before is not null
                ? before with
                {
                    Id = id,
                    Status = ArticleStatus.Withdrawn,
                }
                : received.Article with
                {
                    Names = [],
                };
        var isChanged =
            before is not null
            && !isWithdrawn
            && !ArticleComparison.HasSameSourceContent(
                before,
                KeepOwnFields(text, before),
                ArticleComparison.IsRedated(text, before.Updated)
            );
        var basis = previous?.Basis ?? (isChanged && previous?.IsProposal != true ? before : null);
        var copy = new SourceCopy(
            // Beyond the limit only the id counts.
            before is not null
            || current.Others.Count < MaxWholeCopies
                ? text
                : text with
                {
                    Body = "",
                    Pictures = [],
                },
            stamp,
            previous?.Named ?? received.Article.Names.Any(current.Names.Contains)
        )
        {
            Rank = isWithdrawn ? previous?.Rank : SourceRank.FromCopy(received).Kept,
            Basis = basis,
            ProposalCount =
                Math.Max(previous?.ProposalCount ?? 0, previous?.IsProposal == true ? 1 : 0) + (isChanged ? 1 : 0),
        };
        copy = copy with
        {
            IsProposal =
                !isWithdrawn && (basis is not null || previous?.IsProposal == true) && FindFields(copy).Count > 0,
        };
        var updated = current with
        {
            Others = previous is null
                ? [.. current.Others, copy]
                : [.. current.Others.Select(other => other == previous ? copy : other)],
            Names = CopyRules.MergeNames(current.Names, received.Article.Names),
        };
        // Our own copies of pictures may arrive only after the desk changed the words.
        var illustrated = LocalPictures.CarryOver(current.Article, received.Article);
        return
            current.Article is { Status: ArticleStatus.Published, Kill: null }
            && ArticlePictures.CountFetched(illustrated) > ArticlePictures.CountFetched(current.Article)
            ? updated with
            {
                Article = illustrated,
            }
            : updated;
    }

    /// <summary>The fields that a proposal sets: those that its source has changed.</summary>
    public static IReadOnlyList<string> FindFields(SourceCopy proposal) =>
        proposal.Basis is { } basis ? ArticleMerge.FindChanges(basis, KeepOwnFields(proposal.Article, basis))
        // Earlier releases kept no basis, and took a withdrawal for a proposal.
        : proposal.Article.Status == ArticleStatus.Withdrawn ? [ArticleMerge.Status]
        : ArticleMerge.TextFields;

    /// <summary>Gives the article the fields of a proposal, now or at a time. The others stay the desk's.</summary>
    public static Result<StoredArticle> Accept(
        StoredArticle current,
        string id,
        string? by,
        DateTimeOffset now,
        DateTimeOffset? time = null
    )
    {
        var found = Find(current, id);
        if (found.Value is not { } proposal)
            return found.Problem!;
        if (proposal.Article.Embargo > (time ?? now) && !(current.Article.Embargo >= proposal.Article.Embargo))
            return new Problem(
                $"The proposal is under embargo until {proposal.Article.Embargo:u}. Take it then.",
                409
            ).WithCode("article.embargo");
        var change = new PlannedChange
        {
            Id = PlannedChange.CreateId(current, now),
            Time = time ?? now,
            By = by,
            Note = $"Took the newer text of {proposal.Article.Source.Name}",
            From = current.Article,
            To = ReceivedCopies.ReplaceContent(current, proposal.Article),
            Fields = FindFields(proposal),
            // The shown source's next update would remove the paywall marker of another source's copy.
            IsDesk = time is not null || RestrictionConflicts.IsOpen(current, proposal.Article.Id),
        };
        return time is null
            ? ArticleEdits.ApplyChange(SetAnswered(current, proposal), change, now)
            : ArticleSchedule.AddPlan(SetAnswered(current, proposal), change);
    }

    /// <summary>Marks a proposal as answered. The article stays as it is.</summary>
    public static Result<StoredArticle> Ignore(StoredArticle current, string id) =>
        Find(current, id).Then<StoredArticle>(proposal => SetAnswered(current, proposal));

    // These fields are not the source's to propose. Its notes count only if they say something new.
    private static Article KeepOwnFields(Article copy, Article own) =>
        copy with
        {
            Id = own.Id,
            Status = own.Status,
            FirstPublished = own.FirstPublished,
            Story = own.Story,
            Source = own.Source,
            Pin = own.Pin,
            PinnedUntil = own.PinnedUntil,
            Kill = own.Kill,
            Notes = copy.Notes.All(note => own.Notes.Any(note.IsSameAs)) ? own.Notes : copy.Notes,
        };

    /// <summary>The proposal with an id. Status 412: its source has sent a newer text.</summary>
    public static Result<SourceCopy> Find(StoredArticle current, string id) =>
        current.Others.FirstOrDefault(other => other.IsProposal && other.Article.Id == id.Split('-')[0]) switch
        {
            null => new Problem(
                $"Article {current.Id} has no proposal {id}. GET /api/articles/{current.Id}/proposals lists them.",
                404
            ),
            var proposal when proposal.ProposalId == id => proposal,
            _ => new Problem(
                $"The source has sent a newer text. Read it first: GET /api/articles/{current.Id}/proposals.",
                412
            ).WithCode("review.newer"),
        };

    private static StoredArticle SetAnswered(StoredArticle current, SourceCopy proposal) =>
        current with
        {
            Others =
            [
                .. current.Others.Select(other =>
                    other == proposal ? other with { IsProposal = false, Basis = null } : other
                ),
            ],
        };
}
