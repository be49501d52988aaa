using Broadsheet.Clients.Comments;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Tells Newsroom where something new waits, so that it can mail the editors of those sections.</summary>
internal sealed class WaitingReader(
    DocumentCollection<Comment> comments,
    DocumentCollection<ReaderMessage> messages,
    DeskReach reach
)
{
    private const int Newest = 500;

    private static readonly DocumentQuery<Comment> Queue = new(Comment.ByQueueKey.GreaterThan(""))
    {
        OrderBy = Comment.ByQueueKey,
        IsDescending = true,
        Limit = Newest,
    };

    /// <summary>The size of the queue. Within a section limit, it counts among the newest comments only.</summary>
    public async Task<QueueSize> CountAsync(string? sections, CancellationToken cancellation)
    {
        if (sections is null)
            return new QueueSize(await comments.CountAsync(new(Comment.ByQueueKey.GreaterThan("")), cancellation));

        var queued = await comments.ListAsync(Queue, cancellation);
        var articles = await reach.FindAllAsync(queued.Select(comment => comment.ArticleId).Distinct());
        return new QueueSize(queued.Count(one => reach.Includes(sections, articles.GetValueOrDefault(one.ArticleId))));
    }

    public async Task<List<WaitingItem>> ListAsync(CancellationToken cancellation)
    {
        var listed = await comments.ListAsync(Queue, cancellation);
        var queued = listed.Where(comment => comment.HoldReason != HoldReason.Imported).ToList();
        var open = await messages.ListAsync(MessageInbox.Select(false, null) with { Limit = Newest }, cancellation);
        var articles = await reach.FindAllAsync(queued.Concat<IReaderRecord>(open).Select(one => one.ArticleId));
        return queued
            .Select(comment => new WaitingItem(false, GetSection(comment), comment.QueuedAt!.Value))
            .Concat(open.Select(message => new WaitingItem(true, GetSection(message), message.Created)))
            .DistinctBy(item => (item.IsMessage, item.Section))
            .ToList();

        string GetSection(IReaderRecord record) => articles.GetValueOrDefault(record.ArticleId ?? "")?.Section ?? "";
    }
}
