using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Urls;

namespace Broadsheet.Publication.Redirects;

/// <summary>
/// Finds loops in the redirect table, with the rules that are about to be stored. A rule that a live page shadows
/// counts too, because it applies as soon as that page goes.
/// </summary>
/// <param name="store">The stored rules.</param>
/// <param name="probe">Adds the redirects that the site makes itself; null to leave them out.</param>
internal sealed class RedirectChains(SiteRecordStore store, RenderingProbe? probe)
{
    private const int MaxSteps = 200;
    private const int MaxNamedSteps = 6;

    private readonly Dictionary<string, RedirectRule?> known = [];

    /// <summary>Counts a rule as stored, or as deleted for null.</summary>
    public void Assume(string key, RedirectRule? rule) => known[key] = rule;

    /// <summary>The rule with a key, or null.</summary>
    public async Task<RedirectRule?> FindAsync(string key, CancellationToken cancellation) =>
        known.TryGetValue(key, out var rule)
            ? rule
            : known[key] = (await store.FindAsync(KeyedRule.GetKind(key), key, cancellation))?.Read<RedirectRule>();

    /// <summary>The problem of a rule that would close a loop; null if its chain ends.</summary>
    public async Task<Problem?> CheckAsync(KeyedRule added, CancellationToken cancellation)
    {
        // Rendering ends a loop through a pattern with 404.
        if (RedirectPattern.IsPattern(added.Key))
            return null;
        List<string> steps = [added.Key];
        for (var target = added.Rule.To; target is ['/', ..] && FormerUrl.ToKey(target) is { } key; )
        {
            steps.Add(key);
            if (steps.Count > MaxSteps)
                return new Problem(
                    $"This would start a chain of over {MaxSteps} redirects. Give the last URL as target.",
                    409
                )
                    .WithCode("redirect.chain")
                    .At("to");
            target = null;
            foreach (var candidate in FormerUrl.ListCandidates(key))
            {
                if (candidate == added.Key)
                    return DescribeLoop(steps);
                if ((target = (await FindAsync(candidate, cancellation))?.To) is not null)
                    break;
            }
            // Rules can be saved without Rendering. A loop through one of its own redirects is then not found.
            if (target is null && probe is not null)
                target = (await probe.FindStateAsync(key, cancellation).OrNullIfUnavailableAsync())?.Location;
        }
        return null;
    }

    private static Problem DescribeLoop(List<string> steps)
    {
        var named = steps.Count > MaxNamedSteps ? [.. steps[..3], "…", .. steps[^2..]] : steps;
        return new Problem($"This would be a redirect loop: {string.Join(" → ", named)}. Choose another target.", 409)
            .WithCode("redirect.loop", ("urls", string.Join(" → ", named)))
            .At("to");
    }
}
