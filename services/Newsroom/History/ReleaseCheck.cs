using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.History;

/// <summary>Finds the <see cref="ReleaseOutcome"/> of an action on a stored article, and puts it into words.</summary>
internal sealed class ReleaseCheck(IngestionClient api, UiText text, TimeProvider time)
{
    /// <summary>The name of the box with which a person lets a translation come out first.</summary>
    public const string AheadField = "aheadOfOriginal";

    /// <summary>The outcome of an action; null if it does not decide when something comes out.</summary>
    public async Task<ReleaseOutcome?> DecideAsync(ArticleOverview current, ArticleAction action)
    {
        if (action.GetRelease is null)
            return null;
        var article = current.Article;
        var original =
            current.State != ArticleStates.Published && article.TranslationOf is { } link
                ? await api.Articles.FindAsync(link.Id)
                : default;
        // A person with a section limit may not see the original, and must not be told that it is out.
        var isUnknown = original.Problem?.Status == StatusCodes.Status403Forbidden;
        var outcome = ReleaseOutcome.Decide(
            action.GetRelease(article),
            [article.UnpublishAt, article.Expires],
            original.Ok || isUnknown ? (original.Value?.State, original.Value?.ReadArticle()?.Embargo) : null,
            time.GetUtcNow()
        );
        return await WaitingTranslations.AddAsync(outcome, current.Details, api);
    }

    /// <summary>The reason against an action; null if there is none.</summary>
    public async Task<Problem?> FindObstacleAsync(ArticleOverview current, ArticleAction action) =>
        await DecideAsync(current, action) switch
        {
            ({ MissedEnd: not null } or { MissedTranslationEnd: not null }) and var missed => new(
                Describe(missed, text),
                StatusCodes.Status409Conflict
            ),
            { IsAheadOfOriginal: true } when !action.MayPrecedeOriginal => new Problem(
                text["release.ahead"],
                StatusCodes.Status409Conflict
            ).At(AheadField),
            _ => null,
        };

    public static string Describe(ReleaseOutcome outcome, UiText text) =>
        outcome switch
        {
            { MissedEnd: { } end } => text["release.missed", text.FormatTime(end)],
            { MissedTranslationEnd: { } end } => text["release.missedTranslation", text.FormatTime(end)],
            { Time: { } later } => text["release.at", text.FormatTime(later)],
            _ => text["release.now"],
        };
}
