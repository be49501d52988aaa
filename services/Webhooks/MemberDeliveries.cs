using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;

namespace Broadsheet.Webhooks;

/// <summary>Queues the changes that Audience reports. It repeats each until this has answered.</summary>
internal static class MemberDeliveries
{
    public static void MapMemberChanges(this IEndpointRouteBuilder routes) =>
        routes.MapPost(MembershipChange.Path, QueueAsync).ExcludeFromDescription();

    private static async Task QueueAsync(
        List<MembershipChange> changes,
        SubscriberStore store,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        foreach (var webhook in await store.ListByTagAsync([Subscriber.WebhookTag], cancellation))
        {
            var wanted = changes.FindAll(change =>
                webhook.Types?.Contains(change.Type) == true && change.Time >= webhook.Created
            );
            if (wanted.Count > 0)
                await store.AddDeliveriesAsync(
                    wanted.ConvertAll(change => Create(webhook, change, time.Now())),
                    cancellation
                );
        }
    }

    private static Delivery Create(Subscriber webhook, MembershipChange change, DateTimeOffset now)
    {
        var message = new WebhookMessage(change.Type, change.Time, new WebhookMember(change.MemberId, change.Tiers));
        return new()
        {
            Id = $"{webhook.Id}/member_{change.Id}",
            SubscriberId = webhook.Id,
            MessageId = $"member_{change.Id}",
            Type = change.Type,
            Body = JsonSerializer.Serialize(message, JsonDefaults.Options),
            Created = now,
            Due = now,
        };
    }
}
