namespace Broadsheet.Contracts;

/// <summary>Receipt: Storage holds the article or a newer one, so Ingestion may forget this acceptance.</summary>
[SentBy("Storage")]
public sealed record ArticleStored
{
    /// <summary>Id from the <see cref="ArticleReceived"/> that it answers.</summary>
    public required Guid ReceiptId { get; init; }

    /// <summary>Id of the article.</summary>
    public required string ArticleId { get; init; }

    /// <summary>
    /// The id under which it was received, if it is a copy of another source's article; otherwise null.
    /// </summary>
    public string? ReceivedAs { get; init; }

    /// <summary>The current version.</summary>
    public required int Version { get; init; }

    /// <summary>Address of its page below the site.</summary>
    public required string Path { get; init; }

    /// <summary>Time at which the current version was stored.</summary>
    public required DateTimeOffset StoredAt { get; init; }

    /// <summary>A refused claim to another source's article, for operators; null if there was none.</summary>
    public CopyConflict? Conflict { get; init; }
}
