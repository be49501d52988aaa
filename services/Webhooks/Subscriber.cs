using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Webhooks;

/// <summary>
/// A program elsewhere that is told of changes. It gets a feed by WebSub (<see cref="Topic"/> is set), or messages as a
/// webhook.
/// </summary>
internal sealed record Subscriber : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<Subscriber, string?> ByTag = new(subscriber => subscriber.Tag);

    /// <summary>Tag of all webhooks.</summary>
    public const string WebhookTag = "webhook";

    public required string Id { get; init; }

    /// <summary>Address to which deliveries are posted.</summary>
    public required string Address { get; init; }

    /// <summary>Key that signs deliveries; null if a WebSub subscriber gave none.</summary>
    public string? Secret { get; init; }

    public required DateTimeOffset Created { get; init; }

    /// <summary>Absolute address of the feed, as the subscriber wrote it; null for a webhook.</summary>
    public string? Topic { get; init; }

    /// <summary>
    /// Cache tag of the feed's list: the feed may have changed when this tag has. <see cref="WebhookTag"/> for a
    /// webhook.
    /// </summary>
    public string? Tag { get; init; }

    /// <summary>End of a subscription to a feed.</summary>
    public DateTimeOffset? LeaseEnds { get; init; }

    /// <summary>Hash of the feed that was delivered last.</summary>
    public string? Delivered { get; init; }

    /// <summary>Name of a webhook, for operators.</summary>
    public string? Label { get; init; }

    /// <summary>Types of messages that a webhook gets; null for those of articles.</summary>
    public IReadOnlyList<string>? Types { get; init; }

    /// <summary>Time up to which a webhook is known to have all its messages; null before the first catch-up.</summary>
    public DateTimeOffset? CaughtUp { get; init; }

    /// <summary>Whether a webhook answered 410, so that it gets nothing until an operator resumes it.</summary>
    public bool IsPaused { get; init; }

    /// <summary>True if a webhook's last attempt has failed; otherwise null.</summary>
    public bool? IsFailing { get; init; }

    /// <summary>
    /// Id of the subscription of an address to a topic: the same pair renews it (WebSub, section 5.1).
    /// </summary>
    public static string GetId(string topic, string address) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{topic}\n{address}")).AsSpan(0, 16));
}
