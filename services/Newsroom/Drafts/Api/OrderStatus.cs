namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>Tells whether the publishing of a draft is unfinished.</summary>
/// <param name="IsUnfinished">Whether steps are left. The site does them by itself.</param>
/// <param name="Notice">The steps that are left and the reason, in sentences; absent if none are.</param>
public sealed record OrderStatus(bool IsUnfinished, string? Notice);
