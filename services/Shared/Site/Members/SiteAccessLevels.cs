using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>Finds the <see cref="AccessLevels"/> of a site.</summary>
public static class SiteAccessLevels
{
    /// <summary>The levels that a reader can have; none if readers cannot sign in.</summary>
    public static IReadOnlyList<string> ListAccessLevels(this SiteOptions site) =>
        site.HasAccounts() ? AccessLevels.ForTiers(site.Tiers.Select(tier => tier.Id)) : [];
}
