namespace Broadsheet.Ingestion.Sources.Retention;

/// <summary>The effect that a retention would have on a source's items now.</summary>
/// <param name="Days">The retention that was previewed, in days after an item's last change.</param>
/// <param name="Expiring">Number of items that would be deleted.</param>
/// <param name="Staying">Number of items that are as old, but have a reason to stay.</param>
/// <param name="Examples">Headlines of the 10 newest items that would be deleted, by id.</param>
/// <param name="IsComplete">False if the archive was too large to check at once, so that more may be deleted.</param>
internal sealed record ExpiryPreview(
    int Days,
    int Expiring,
    int Staying,
    IReadOnlyDictionary<string, string> Examples,
    bool IsComplete
);
