namespace Broadsheet.Contracts;

/// <summary>Storage's request for the <see cref="WaitingWrites"/> of articles that it is about to release.</summary>
/// <param name="ArticleIds">The ids under which the writes were accepted.</param>
/// <param name="ExceptReceipts">The acceptances that Storage has in hand.</param>
/// <param name="HasEmbargo">Whether any of the articles has an embargo. Only then is the review queue read.</param>
public sealed record WaitingWritesQuery(
    IReadOnlyList<string> ArticleIds,
    IReadOnlyList<Guid> ExceptReceipts,
    bool HasEmbargo
)
{
    /// <summary>Ingestion's internal endpoint for it.</summary>
    public const string Path = "/acceptances/waiting";
}
