namespace Broadsheet.Social.Networks;

/// <summary>A post in an account's history, with its links.</summary>
internal sealed record FoundPost(RemotePost Post, DateTimeOffset Created, IReadOnlyList<string> Links)
{
    /// <summary>Null if the network does not return it as it was sent.</summary>
    public string? Text { get; init; }
}
