using Broadsheet.Admin.Processes;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Articles;

/// <summary>Rejects a restriction that the site could not keep, or that no reader could pass.</summary>
internal sealed class RestrictionCheck(
    IOptions<SiteOptions> site,
    IConfiguration configuration,
    RunningVersions versions
)
{
    // An older Storage would keep the teaser and drop the rest.
    private static readonly Version FirstWithPaywall = new(0, 4, 0);

    private IReadOnlyList<string> Levels => configuration.HasAudience() ? site.Value.ListAccessLevels() : [];

    /// <summary>Whether readers can sign in, so that the site may have restricted articles.</summary>
    public bool HasLevels => Levels.Count > 0;

    /// <summary>The levels to which articles can be restricted now.</summary>
    public async Task<IReadOnlyList<string>> ListLevelsAsync() =>
        Levels.Count > 0 && await versions.RequireAsync(FirstWithPaywall) is null ? Levels : [];

    /// <summary>
    /// The fault of an article's restriction, or null. One that <paramref name="current"/> has already passes, so that
    /// a deleted tier stops no correction.
    /// </summary>
    public async Task<Problem?> FindProblemAsync(Article article, Article? current = null)
    {
        if (article.RestrictedTo is not [_, ..] wanted)
            return null;
        if (article.Kind == ArticleKind.Live && current is not { Kind: ArticleKind.Live, RestrictedTo: not null })
            return new Problem("restrictedTo: a live blog cannot be restricted, because its posts are public.")
                .WithCode("article.liveRestricted")
                .At("restrictedTo");
        if (wanted.SequenceEqual(current?.RestrictedTo ?? []))
            return null;
        if (Levels is [])
            return new Problem(
                "restrictedTo: readers cannot sign in to this site. Switch on accounts or add a tier first.",
                StatusCodes.Status409Conflict
            )
                .WithCode("member.noAccounts")
                .At("restrictedTo");
        if (wanted.Except(Levels).ToList() is [var unknown, ..])
            return new Problem(
                $"restrictedTo: “{PlainText.ToLine(unknown, 40)}” is unknown. "
                    + $"Give some of: {string.Join(", ", Levels)}."
            )
                .WithCode("article.unknownTier")
                .At("restrictedTo");
        return await versions.RequireAsync(FirstWithPaywall) is { } problem
            ? problem with
            {
                Detail = "restrictedTo: " + problem.Detail,
            }
            : null;
    }
}
