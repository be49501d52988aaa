using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Webhooks;

/// <summary>Deletes the messages about erased articles.</summary>
internal sealed class DeliveryEraser(
    DocumentCollection<Subscriber> subscribers,
    DocumentCollection<Delivery> deliveries
) : ModuleEraser
{
    // The message about the erasure itself has no words, and stays until it is delivered.
    public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        // Partners still get the messages that are under way.
        if (erasure.IsExpiry)
            return [];
        foreach (var subscriber in await subscribers.ScanAsync(cancellation))
        foreach (var own in erasure.ArticleIds.Select(id => new MessageSubject(id, null, Erasure.Version)))
        foreach (var prefix in new[] { own.ArticlePrefix, own.PostsPrefix })
            await deliveries.RemoveAsync(
                new DocumentQuery<Delivery>(
                    Delivery.ById.AtLeast($"{subscriber.Id}/{prefix}"),
                    Delivery.ById.LessThan($"{subscriber.Id}/{prefix}~"),
                    Delivery.ById.IsNot($"{subscriber.Id}/{own.MessageId}")
                ),
                cancellation
            );
        return [];
    }
}
