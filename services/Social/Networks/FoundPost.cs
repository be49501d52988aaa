namespace Broadsheet.Social.Networks;

/// <summary>A post in an account's history, with its last link.</summary>
internal sealed record FoundPost(RemotePost Post, DateTimeOffset Created, string Link);
