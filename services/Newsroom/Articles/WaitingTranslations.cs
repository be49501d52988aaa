using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Newsroom.Articles;

/// <summary>The translations that come out with their original.</summary>
internal static class WaitingTranslations
{
    private const int MaxTranslations = 100;

    /// <summary>Adds them to the outcome of an article that is not public and gets a time.</summary>
    public static async Task<ReleaseOutcome> AddAsync(
        ReleaseOutcome outcome,
        ArticleDetails? article,
        IngestionClient api
    )
    {
        if (outcome.Time is null || article is null or { State: ArticleStates.Published })
            return outcome;
        var query = new ArticleListQuery(MaxTranslations) { TranslationOf = article.Id };
        var listed = await api.Articles.ListAsync(query).RequireAsync();
        var waiting = listed.Articles.Where(translation => translation.State == ArticleStates.Embargoed);
        return outcome.WithTranslations(waiting.Select(translation => translation.UnpublishAt));
    }
}
