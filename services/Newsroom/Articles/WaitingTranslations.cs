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
    ) => outcome.Time is null ? outcome : outcome.WithTranslations([await FindFirstEndAsync(article, api)]);

    /// <summary>The earliest end of their time on the site; null if none has one, or the article is public.</summary>
    public static async Task<DateTimeOffset?> FindFirstEndAsync(ArticleDetails? article, IngestionClient api)
    {
        if (article is null or { State: ArticleStates.Published })
            return null;
        var query = new ArticleListQuery(MaxTranslations) { TranslationOf = article.Id };
        var listed = await api.Articles.ListAsync(query).RequireAsync();
        var waiting = listed.Articles.Where(translation => translation.State == ArticleStates.Embargoed);
        return waiting.Min(translation => translation.UnpublishAt);
    }
}
