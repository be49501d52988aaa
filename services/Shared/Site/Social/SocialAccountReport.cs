namespace Broadsheet.Site.Social;

/// <summary>A social account, without its token.</summary>
public sealed record SocialAccountReport(string Id, SocialNetwork Network, string Name, string Url)
{
    public PostingMode Mode { get; init; }

    public string? Language { get; init; }

    public IReadOnlyList<string> Sections { get; init; } = [];

    public string? Mirror { get; init; }

    /// <summary>False after a restore, until somebody enters it again.</summary>
    public bool HasToken { get; init; }

    /// <summary>The reason why its last check failed.</summary>
    public string? Error { get; init; }

    /// <summary>The ids of up to 20 articles whose posts have failed or need a person.</summary>
    public IReadOnlyList<string> Attention { get; init; } = [];
}
