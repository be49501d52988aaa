using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Lists comments for editors, with their context and their authors' records.</summary>
internal sealed class CommentLister(
    DocumentCollection<Comment> comments,
    DocumentCollection<CommentReport> reports,
    DocumentCollection<CommentThread> threads,
    CommenterStore commenters,
    CommentSearch search,
    ThreadStore store,
    DeskReach reach
)
{
    public static readonly Problem Missing = new(
        "There is no such comment. Its author may have deleted it.",
        StatusCodes.Status404NotFound
    );

    private const int MaxReports = 20;

    public async Task<Result<CommentList>> ListAsync(
        CommentQuery query,
        string? sections,
        int limit = DeskReach.PageSize
    )
    {
        if (query.View is not (null or CommentQuery.Queued or CommentQuery.All))
            return new Problem($"view: give {CommentQuery.Queued} or {CommentQuery.All}.");
        if (EmailAddress.Parse(query.Search) is { } email)
            query = query with { Search = null, AddressHash = Reader.DeriveId(email) };
        var isQueue = query is { View: not CommentQuery.All, Search: null, AddressHash: null };
        var key = isQueue ? Comment.ByQueueKey : Comment.ByOrder;
        DocumentQuery<Comment> selected = new()
        {
            OrderBy = key,
            IsDescending = !isQueue,
            Limit = DeskReach.BatchSize,
        };
        if (query.Author is not null)
            selected = selected.And(Comment.ByMemberId.Is(query.Author));
        if (query.Article is not null)
        {
            var article = await reach.FindAsync(query.Article, sections);
            if (!article.Ok)
                return article.Problem;
            selected = selected.And(ThreadStore.SelectArticle(article.Value.ListIds()));
        }

        var page = query.Search is { } words
            ? await search.FindAsync(SelectAfter, words, query.After, sections, limit)
            : await reach.ReadPageAsync(ReadAsync, GetKey, query.After, sections, limit);
        return new CommentList(await DescribeAsync(page.Items), page.Next);

        // Keys begin with a digit, and so are less than any letter.
        DocumentQuery<Comment> SelectAfter(string? after) =>
            selected.And(isQueue ? key.GreaterThan(after ?? "") : key.LessThan(after ?? "z"));

        string? GetKey(Comment comment) => isQueue ? comment.QueueKey : comment.Order;

        Task<IReadOnlyList<Comment>> ReadAsync(string? after) =>
            query.AddressHash is { } hash
                ? search.ListByAddressAsync(SelectAfter(after), hash)
                : comments.ListAsync(SelectAfter(after), default);
    }

    public async Task<Result<CommentDetails>> FindAsync(string id, string? sections)
    {
        if (await comments.FindAsync(id, default) is not { Order: not null } comment)
            return Missing;
        var articles = await reach.FindAllAsync([comment.ArticleId]);
        var article = articles.GetValueOrDefault(comment.ArticleId);
        if (!reach.Includes(sections, article))
            return SectionLimit.DescribeRefusal(sections!);
        return (await DescribeAsync([(comment, article)]))[0];
    }

    private async Task<List<CommentDetails>> DescribeAsync(
        IReadOnlyList<(Comment Record, CommentedArticle? Article)> items
    )
    {
        var answeredIds = items.Select(item => item.Record.ReplyToId).OfType<string>();
        var answered = await comments.FindAllAsync(answeredIds, default);
        var chosen = await threads.FindAllAsync(items.Select(item => item.Article?.Id).OfType<string>(), default);
        var featuredIds = chosen.Values.SelectMany(thread => thread.FeaturedIds).ToHashSet();
        var memberIds = items.Select(item => item.Record.MemberId).OfType<string>().Distinct();
        var authors = await commenters.DescribeMembersAsync([.. memberIds]);
        var queuedIds = items.Where(item => item.Record.QueueKey is not null).Select(item => item.Record.Id).ToList();
        var reported = queuedIds is []
            ? []
            : await reports.ListAsync(new(CommentReport.ByCommentId.In(queuedIds)), default);

        var details = new List<CommentDetails>();
        foreach (var (comment, article) in items)
            details.Add(
                new(comment.Id, comment.ArticleId, comment.Name, comment.Text, comment.State, comment.Created)
                {
                    Headline = article?.Headline,
                    IsQueued = comment.QueueKey is not null,
                    IsStaff = comment.IsStaff,
                    IsFeatured = comment.State == CommentState.Published && featuredIds.Contains(comment.Id),
                    HoldReason =
                        comment.State == CommentState.Held ? comment.ExactHoldReason ?? comment.HoldReason : null,
                    ListedWords =
                        comment.HoldReason == HoldReason.ListedWord
                            ? [.. HoldPolicy.FindWords(store.Settings.HeldWords, comment.Name, comment.Text)]
                            : [],
                    EarlierTexts = comment.EarlierTexts ?? [],
                    IsDeletedByAuthor = comment.Withdrawn is not null,
                    HasGuestAddress = comment.AddressHash is not null,
                    Reason = comment.Reason,
                    IsRemovedByBan = comment.StateBeforeBan is not null,
                    Parent = answered
                        .Values.FirstOrDefault(one => one.Id == comment.ReplyToId && one.HasWords())
                        ?.Show(),
                    Reports = ListOpenReports(comment, reported),
                    Author = authors.GetValueOrDefault(comment.MemberId ?? ""),
                }
            );
        return details;
    }

    private static List<ReportDetails> ListOpenReports(Comment comment, IReadOnlyList<CommentReport> reported)
    {
        var open = reported.Where(report => report.CommentId == comment.Id && report.Review == comment.Reviews);
        return
        [
            .. open.OrderByDescending(report => report.Created)
                .Take(MaxReports)
                .Select(report => new ReportDetails(report.Reason, report.Note, report.Created)
                {
                    Email = report.Email,
                }),
        ];
    }
}
