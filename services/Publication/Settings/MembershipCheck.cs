using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Members;
using Broadsheet.Site.Settings;

namespace Broadsheet.Publication.Settings;

/// <summary>Keeps a change of the settings from stranding members, and warns of its effects on them.</summary>
internal sealed class MembershipCheck(
    MemberClient members,
    RenderingServiceClient rendering,
    IConfiguration configuration
)
{
    public const string AccountsKept = "Accounts stay on, so that members can still read and cancel.";

    /// <summary>Whether a change would end signing in while members need it. In an outage, they may.</summary>
    public async Task<bool> NeedsAccountsAsync(SiteSettings before, SiteSettings after)
    {
        if (!HasAccounts(before) || HasAccounts(after) || !configuration.HasAudience())
            return false;
        var overview = await members.ReadOverviewAsync().OrNullIfUnavailableAsync();
        return overview is null
            || overview.Billed > 0
            || before.Tiers!.Any(tier => overview.Tiers.ContainsKey(tier.Id));
    }

    public async Task<List<Finding>> ListWarningsAsync(
        SiteSettings before,
        SiteSettings after,
        CancellationToken cancellation
    )
    {
        List<Finding> warnings =
        [
            .. PriceWarnings
                .List(after.Tiers!, after.DonationCurrency)
                .Except(PriceWarnings.List(before.Tiers!, before.DonationCurrency)),
        ];
        var removed = before.Tiers!.Select(tier => tier.Id).Except(after.Tiers!.Select(tier => tier.Id)).ToList();
        if (removed is [])
            return warnings;
        var overview = configuration.HasAudience()
            ? await members.ReadOverviewAsync().OrNullIfUnavailableAsync()
            : null;
        var usage = await rendering.CountTiersAsync(cancellation).OrNullIfUnavailableAsync();
        foreach (var id in removed)
        {
            if (overview?.Tiers.GetValueOrDefault(id) is > 0 and var holders)
                warnings.Add(
                    new Finding(
                        "tier.members",
                        $"Members of the tier {id}: {holders}. They keep it, and their payments go on."
                    )
                );
            if (usage?.Articles.GetValueOrDefault(id) is > 0 and var articles)
                warnings.Add(
                    new Finding(
                        "tier.articles",
                        $"Published articles for the tier {id}: {articles}. They stay restricted to it."
                    )
                );
        }
        if (usage?.IsComplete != true)
            warnings.Add(
                new Finding(
                    "tier.uncounted",
                    "Not all articles were counted. Those of a removed tier stay restricted to it."
                )
            );
        return warnings;
    }

    private static bool HasAccounts(SiteSettings settings) => settings.Accounts == true || settings.Tiers!.Count > 0;
}
