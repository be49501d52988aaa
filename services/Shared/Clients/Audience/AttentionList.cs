namespace Broadsheet.Clients.Audience;

/// <summary>A page of the discrepancies, the most urgent first.</summary>
/// <param name="Items">Its entries.</param>
/// <param name="Total">The number of entries on all pages.</param>
/// <param name="Compared">Time of the last comparison with Stripe; null while one is due.</param>
public sealed record AttentionList(IReadOnlyList<AttentionItem> Items, int Total, DateTimeOffset? Compared);
