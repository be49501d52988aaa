using System.Buffers.Binary;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// An article or an operator's order that was accepted and that Storage has not confirmed yet. One of the two is set.
/// </summary>
internal sealed record Acceptance
{
    /// <summary>A version 7 UUID, so that acceptances sort by time.</summary>
    public required Guid Id { get; init; }

    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// Time at which an acceptance with this id was made, to the millisecond (RFC 9562, section 5.7).
    /// </summary>
    public static DateTimeOffset GetTime(Guid id)
    {
        Span<byte> bytes = stackalloc byte[16];
        id.TryWriteBytes(bytes, bigEndian: true, out _);
        return DateTimeOffset.FromUnixTimeMilliseconds(BinaryPrimitives.ReadInt64BigEndian(bytes) >>> 16);
    }

    [JsonConverter(typeof(SplitArticleConverter))]
    public Article? Article { get; init; }

    public ArticleOrdered? Order { get; init; }

    /// <summary>Only read: earlier releases stored pins as an article without text.</summary>
    public PinOrder? Pin { get; init; }

    /// <summary>Rank of this copy among those of other sources; null if the source is unknown.</summary>
    public CopyRank? Rank { get; init; }

    /// <summary>Name of the API key that sent the article; null if it did not come through the API.</summary>
    public CopyOrigin? Origin { get; init; }

    /// <summary>
    /// Fingerprint of the article as its source sent it. A poll compares it to see whether an item has changed. Null
    /// for an order.
    /// </summary>
    public string? Fingerprint { get; init; }

    /// <summary>W3C trace context of the request. The trace continues through all services.</summary>
    public string? TraceParent { get; init; }

    /// <summary>
    /// True if it may take a text from readers, or ends a kill. <see cref="DirectTakedowns"/> looks for these.
    /// </summary>
    public bool? IsTakedown { get; init; }

    /// <summary>True while a restore brings the articles back. It holds back its own, and is not sent yet.</summary>
    public bool? IsParked { get; init; }

    /// <summary>The event for an article.</summary>
    internal ArticleReceived ToEvent() =>
        new()
        {
            ReceiptId = Id,
            ReceivedAt = ReceivedAt,
            Article = Article!,
            Pin = Pin,
            Rank = Rank,
            Origin = Origin,
        };

    /// <summary>Id of the article that was sent or that the order is about.</summary>
    internal string ArticleId => Order?.ArticleId ?? Article!.Id;
}
