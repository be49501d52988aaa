namespace Broadsheet.Audience.Api;

/// <summary>Names a member in a request's body, which no log records.</summary>
/// <param name="Email">The e-mail address; in a search, any part of it.</param>
public sealed record MemberAddress(string? Email = null);
