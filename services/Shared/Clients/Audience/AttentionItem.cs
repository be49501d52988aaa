namespace Broadsheet.Clients.Audience;

/// <summary>A discrepancy with its member, if it has one.</summary>
public sealed record AttentionItem(Discrepancy Discrepancy, string? MemberId = null, string? Email = null);
