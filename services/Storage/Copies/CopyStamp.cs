using Broadsheet.Contracts;

namespace Broadsheet.Storage.Copies;

/// <summary>Orders copies of an article by the source's time of change, then by the time of receipt.</summary>
internal sealed record CopyStamp(DateTimeOffset Updated, DateTimeOffset ReceivedAt)
    : ExtensibleRecord,
        IComparable<CopyStamp>
{
    /// <summary>
    /// The time stamps of a received copy. A first copy without a time of change is dated by its first publication, a
    /// later one by its receipt.
    /// </summary>
    public static CopyStamp FromCopy(ArticleReceived received, bool isFirst) =>
        new(
            received.Origin is { IsUndated: true } && !isFirst ? received.ReceivedAt : received.Article.Updated,
            received.ReceivedAt
        );

    public int CompareTo(CopyStamp? other) =>
        other is null ? 1
        : Updated.CompareTo(other.Updated) is var byChange and not 0 ? byChange
        : ReceivedAt.CompareTo(other.ReceivedAt);
}
