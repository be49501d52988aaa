namespace Broadsheet.Social.Networks;

/// <summary>A post in an account's history, with its links.</summary>
internal sealed record FoundPost(RemotePost Post, DateTimeOffset Created, IReadOnlyList<string> Links);
