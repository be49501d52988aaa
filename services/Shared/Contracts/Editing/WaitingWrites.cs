namespace Broadsheet.Contracts;

/// <summary>The writes of some articles that Ingestion has accepted and Storage has not confirmed.</summary>
/// <param name="Copies">Whole articles, in the order of their acceptance. Their pictures may be missing.</param>
/// <param name="Orders">Orders, in the order of their acceptance.</param>
/// <param name="InReview">Ids of articles whose embargo has yet to be extended for an update in review.</param>
public sealed record WaitingWrites(
    IReadOnlyList<ArticleReceived> Copies,
    IReadOnlyList<ArticleOrdered> Orders,
    IReadOnlyList<string> InReview
)
{
    /// <summary>No writes.</summary>
    public static WaitingWrites None { get; } = new([], [], []);

    /// <summary>Whether there is any write.</summary>
    public bool HasAny() => Copies.Count + Orders.Count + InReview.Count > 0;
}
