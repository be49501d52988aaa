namespace Broadsheet.Contracts;

/// <summary>Asks Storage for the next page of a pass over its articles and posts.</summary>
/// <param name="Cutoffs">By the id of a source, the time before which its items are old.</param>
/// <param name="Since">The pass reads what was stored from this time on.</param>
/// <param name="IncludesExpired">Whether it also reads tombstones, to find unfinished expiries.</param>
/// <param name="Cursor">The <see cref="ExpiryPage.Next"/> of the page before; null for the first.</param>
public sealed record ExpiryQuery(
    IReadOnlyDictionary<string, DateTimeOffset> Cutoffs,
    DateTimeOffset Since,
    bool IncludesExpired,
    string? Cursor = null
)
{
    public const string Path = "/articles/expiry";
}
