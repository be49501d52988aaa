using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Social;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>
/// Stores the social choices of a publication. They must be there before an article comes out. For one that is out,
/// they would take effect at once, so only refusals go ahead of the change.
/// </summary>
internal sealed class PublishPoster(
    IngestionClient api,
    UiText text,
    PublishCheck check,
    IReadOnlyList<SocialChoice> choices
)
{
    public async Task<Problem?> PrepareAsync(DateTimeOffset? time)
    {
        if (time is not null && choices.Any(IsDeferred))
            return new(text["social.error.scheduled"]);
        return await SaveAsync(choices.Where(choice => !IsDeferred(choice)))
            ?? await SaveAsync(choices.Where(IsDeferred), isDryRun: true);
    }

    /// <summary>Returns a notice if it fails, because the article has changed by now.</summary>
    public async Task<string?> FinishAsync() =>
        await SaveAsync(choices.Where(IsDeferred)).CatchOutageAsync() is { } problem
            ? text["social.error.unsaved", problem.Detail]
            : null;

    private bool IsDeferred(SocialChoice? choice) =>
        check.Current?.State == ArticleStates.Published && choice?.IsChosen != false;

    private async Task<Problem?> SaveAsync(IEnumerable<SocialChoice> some, bool isDryRun = false) =>
        some.ToList() is [_, ..] listed ? await api.Social.ChooseAsync(check.ArticleId, listed, isDryRun) : null;
}
