namespace Broadsheet.Site.Urls;

/// <summary>The place at which a reader who asks for a URL ends.</summary>
/// <param name="Location">The path or foreign URL of the page or file; null if there is none.</param>
/// <param name="ArticleId">Id of the article, also if that is off the site.</param>
public sealed record UrlTarget(string? Location, string? ArticleId)
{
    /// <summary>Whether a page or a rule has this very URL, so that no article can claim it.</summary>
    public bool IsTaken { get; init; }

    /// <summary>The path to which a rule leads although no page is there yet; otherwise null.</summary>
    public string? EmptyPath { get; init; }

    /// <summary>The <see cref="FormerUrl.RankClaim"/> of the published article that has it; otherwise null.</summary>
    public long? Claim { get; init; }

    /// <summary>
    /// Rendering's endpoint, which takes keys of <see cref="FormerUrl"/>. The gateway does not forward it.
    /// </summary>
    public const string ListPath = "/api/inner/url-targets";
}
