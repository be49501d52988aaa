using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Webhooks;

/// <summary>A message to one subscriber, repeated until it is accepted or too old.</summary>
internal sealed record Delivery : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<Delivery, string?> ByBody = new(delivery => delivery.Body);
    public static readonly DocumentField<Delivery, DateTimeOffset> ByCreated = new(delivery => delivery.Created);
    public static readonly DocumentField<Delivery, DateTimeOffset?> ByDue = new(delivery => delivery.Due);
    public static readonly DocumentField<Delivery, bool> ByIsSlow = new(delivery => delivery.IsSlow);
    public static readonly DocumentField<Delivery, string?> ByMessageId = new(delivery => delivery.MessageId);
    public static readonly DocumentField<Delivery, string> BySubscriberId = new(delivery => delivery.SubscriberId);

    /// <summary>
    /// A subscriber has one delivery for its feed, with its own id, and one for each message of a webhook. An id that
    /// exists is not added again, so repeated events do no harm.
    /// </summary>
    public required string Id { get; init; }

    public required string SubscriberId { get; init; }

    /// <summary>Time from which its age is counted; a replay starts anew.</summary>
    public required DateTimeOffset Created { get; init; }

    /// <summary>Time of the next attempt; null if none is needed.</summary>
    public DateTimeOffset? Due { get; init; }

    /// <summary>Id of a webhook's message, the same in every attempt.</summary>
    public string? MessageId { get; init; }

    /// <summary>Type of a webhook's message.</summary>
    public string? Type { get; init; }

    /// <summary>
    /// Body of the message. Null for a feed, which is read when it is sent, and for a marker: a message of a type that
    /// the webhook does not take, which only keeps the others in order.
    /// </summary>
    public string? Body { get; init; }

    /// <summary>Articles that changed in the feed since its last delivery.</summary>
    public int Changes { get; init; }

    /// <summary>Attempts since <see cref="Created"/>.</summary>
    public int Attempts { get; init; }

    /// <summary>
    /// Whether the subscriber failed or was slow last time. Such deliveries go out apart from the others, so that they
    /// hold up nobody else.
    /// </summary>
    public bool IsSlow { get; init; }

    /// <summary>Time at which the subscriber accepted it.</summary>
    public DateTimeOffset? Accepted { get; init; }

    /// <summary>Time by which the running attempt ends; null if none has begun since the last recorded one.</summary>
    public DateTimeOffset? SendingUntil { get; init; }

    /// <summary>Whether a later version or a withdrawal has cancelled it.</summary>
    public bool IsSuperseded { get; init; }

    /// <summary>The last attempts, oldest first.</summary>
    public IReadOnlyList<DeliveryAttempt> Log { get; init; } = [];

    /// <summary>
    /// The delivery with further changes of the feed. One that waits after a failure keeps its time; one that was
    /// accepted starts anew.
    /// </summary>
    public Delivery AddChanges(Delivery added) =>
        this with
        {
            Changes = Changes + added.Changes,
            Created = Due is null ? added.Created : Created,
            Attempts = Due is null ? 0 : Attempts,
            Due = Due ?? added.Due,
        };
}
