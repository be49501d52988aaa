namespace Broadsheet.Site.Members;

/// <summary>The published articles that name a tier.</summary>
/// <param name="Articles">Their number for each access level.</param>
/// <param name="IsComplete">False if the archive is so large that only its newer part was counted.</param>
public sealed record TierUsage(IReadOnlyDictionary<string, int> Articles, bool IsComplete)
{
    /// <summary>Rendering's endpoint for a POST.</summary>
    public const string Path = "/render/tiers";
}
