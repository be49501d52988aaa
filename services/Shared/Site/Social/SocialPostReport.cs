namespace Broadsheet.Site.Social;

/// <summary>An article's post on one account, as it is or would be.</summary>
/// <param name="Account">Id of the social account, for <c>/api/social/articles/{id}/posts/{account}</c>.</param>
/// <param name="Network">The network on which the account posts.</param>
/// <param name="Name">The account's handle or channel on its network.</param>
/// <param name="State">The progress of the post, from waiting to posted or removed.</param>
public sealed record SocialPostReport(string Account, SocialNetwork Network, string Name, SocialState State)
{
    /// <summary>Whether it is posted or will be, by a choice or by the account's mode.</summary>
    public bool IsChosen { get; init; }

    /// <summary>Whether a choice can still decide that. Afterwards only <see cref="Actions"/> do.</summary>
    public bool IsOpen { get; init; }

    /// <summary>The editor's own text.</summary>
    public string? Text { get; init; }

    /// <summary>Whether the article was corrected after that text was saved.</summary>
    public bool NeedsReview { get; init; }

    /// <summary>The whole text, shortened for the network; absent if there is none, or Rendering is down.</summary>
    public string? Preview { get; init; }

    /// <summary>The post's URL, or the account's after an unknown outcome.</summary>
    public string? Url { get; init; }

    /// <summary>The reason why the last attempt failed; absent if there is none.</summary>
    public string? Error { get; init; }

    /// <summary>The actions that are possible now.</summary>
    public IReadOnlyList<SocialAction> Actions { get; init; } = [];
}
