namespace Broadsheet.Site.Members;

/// <summary>A browser in which a reader is signed in.</summary>
public sealed record ListedSession(string Id, string Device, DateTimeOffset LastSeen, bool IsCurrent);
