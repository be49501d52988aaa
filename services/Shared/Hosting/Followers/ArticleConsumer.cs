using Broadsheet.Contracts;
using MassTransit;

namespace Broadsheet.Hosting.Followers;

/// <summary>Passes every new version of an article to a follower. A subclass only gives the queue its name.</summary>
public abstract class ArticleConsumer(ArticleFollower follower)
    : WithdrawalConsumer(follower),
        IConsumer<ArticlePublished>,
        IConsumer<EventBatch<ArticlePublished>>
{
    /// <inheritdoc />
    public Task Consume(ConsumeContext<ArticlePublished> context) =>
        Follower.ReceiveAsync([context.Message], context.CancellationToken);

    /// <inheritdoc />
    public Task Consume(ConsumeContext<EventBatch<ArticlePublished>> context) =>
        Follower.ReceiveAsync(context.Message.Events, context.CancellationToken);
}
