namespace Broadsheet.Site.Social;

/// <summary>A social account, without its token.</summary>
/// <param name="Id">Names the account in URLs, and as <c>account</c> in choices and posts.</param>
/// <param name="Network">The network on which the account posts.</param>
/// <param name="Name">The account's handle or channel on its network.</param>
/// <param name="Url">URL of the account's public page on its network.</param>
public sealed record SocialAccountReport(string Id, SocialNetwork Network, string Name, string Url)
{
    /// <summary>The articles that it posts automatically.</summary>
    public PostingMode Mode { get; init; }

    /// <summary>The language of the edition whose articles it posts; absent for all editions.</summary>
    public string? Language { get; init; }

    /// <summary>Paths of the sections whose articles it posts, such as <c>news/local</c>; empty for all.</summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    /// <summary>The host of the mirror to which posts link; absent for the main URL.</summary>
    public string? Mirror { get; init; }

    /// <summary>
    /// Whether the site has the account's token. False after a restore, until somebody enters it again.
    /// </summary>
    public bool HasToken { get; init; }

    /// <summary>The reason why its last check failed.</summary>
    public string? Error { get; init; }

    /// <summary>The ids of up to 20 articles whose posts have failed or need a person.</summary>
    public IReadOnlyList<string> Attention { get; init; } = [];
}
