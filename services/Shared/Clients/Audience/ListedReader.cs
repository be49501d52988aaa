namespace Broadsheet.Clients.Audience;

/// <summary>A reader in a list.</summary>
public sealed record ListedReader(
    string Id,
    string Email,
    IReadOnlyList<string> Newsletters,
    DateTimeOffset Joined,
    Suppression? Suppression,
    string? MemberId = null
);
