namespace Broadsheet.Contracts;

/// <summary>
/// An operator has given an order on a stored article: a kill, a revival or a place on the home page. Ingestion repeats
/// it until <see cref="ArticleStored"/> answers. Exactly one of the orders is set.
/// </summary>
[SentBy("Ingestion")]
public sealed record ArticleOrdered
{
    /// <summary>Identifies this order; the same in every repetition.</summary>
    public required Guid ReceiptId { get; init; }

    /// <summary>Time of the order. Of two orders of a kind the later one counts.</summary>
    public required DateTimeOffset OrderedAt { get; init; }

    /// <summary>Id of the article, or of a copy that belongs to it.</summary>
    public required string ArticleId { get; init; }

    /// <summary>Name of the key or person that gave the order.</summary>
    public string? By { get; init; }

    /// <summary>The reason, for the desk only.</summary>
    public string? Reason { get; init; }

    /// <summary>Takes the article off the site until it is revived.</summary>
    public KillNotice? Kill { get; init; }

    /// <summary>Ends a kill; the article is shown again as it was.</summary>
    public bool Revive { get; init; }

    /// <summary>Gives the article a place on the home page, or takes it away.</summary>
    public PinOrder? Pin { get; init; }
}
