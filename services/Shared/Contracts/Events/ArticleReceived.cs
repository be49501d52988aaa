using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

// Every event, in the order in which an article meets them. The full name of a type is its address on the
// bus and the names of its members are the wire format: add members, never rename or remove one.

/// <summary>
/// Ingestion has accepted an article and asks Storage to store it. Repeated until <see cref="ArticleStored"/> answers.
/// </summary>
[SentBy("Ingestion")]
public sealed record ArticleReceived
{
    /// <summary>Id of the acceptance; the same in every repetition.</summary>
    public required Guid ReceiptId { get; init; }

    /// <summary>
    /// Time of its acceptance. Of two copies with the same <see cref="Article.Updated"/>, the one that was accepted
    /// later is newer.
    /// </summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>The article, without version and path.</summary>
    [JsonConverter(typeof(SplitArticleConverter))]
    public required Article Article { get; init; }

    /// <summary>Sent by earlier releases only, to pin an article. See <see cref="ArticleOrdered"/>.</summary>
    public PinOrder? Pin { get; init; }

    /// <summary>
    /// Rank of the copy among those of other sources. Null if the source is unknown, as for articles from the API.
    /// </summary>
    public CopyRank? Rank { get; init; }

    /// <summary>Name of the API key that sent the article; null if it did not come through the API.</summary>
    public CopyOrigin? Origin { get; init; }
}
