using Broadsheet.Contracts;
using MassTransit;

namespace Broadsheet.Hosting.Followers;

/// <summary>Passes withdrawals to a follower. A subclass only gives the queue its name.</summary>
public abstract class WithdrawalConsumer(ArticleFollower follower)
    : IConsumer<ArticleWithdrawn>,
        IConsumer<EventBatch<ArticleWithdrawn>>
{
    private protected ArticleFollower Follower => follower;

    /// <inheritdoc />
    public Task Consume(ConsumeContext<ArticleWithdrawn> context) =>
        follower.ReceiveAsync([ToVersion(context.Message)], context.CancellationToken);

    /// <inheritdoc />
    public Task Consume(ConsumeContext<EventBatch<ArticleWithdrawn>> context) =>
        follower.ReceiveAsync([.. context.Message.Events.Select(ToVersion)], context.CancellationToken);

    // As in Storage's export, which has withdrawn articles too.
    private static ArticlePublished ToVersion(ArticleWithdrawn withdrawn) =>
        new() { Article = withdrawn.Article with { Status = ArticleStatus.Withdrawn }, StoredAt = withdrawn.StoredAt };
}
