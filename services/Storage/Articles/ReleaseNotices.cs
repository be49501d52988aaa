using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Tells the sender of an edit that the story will miss its time on the site, or overtake its original. The edit is not
/// refused, because a story whose postponement fails comes out early.
/// </summary>
internal static class ReleaseNotices
{
    public static async Task<List<ChangeNotice>> ListAsync(
        StoredArticle before,
        StoredArticle after,
        IArticleStore store,
        ArticleEditor editor,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var article = after.Article;
        List<ChangeNotice> notices = [];
        if (before.IsPublic || article.Status != ArticleStatus.Published)
            return notices;
        var original = article.TranslationOf is { } link ? await store.FindAsync(link.Id, cancellation) : null;
        var outcome = ReleaseOutcome.Decide(
            article.Embargo,
            [article.UnpublishAt, article.Expires],
            original is null ? null : (DeskRoutes.ToState(original, now).State, original.Article.Embargo),
            now
        );
        if (outcome is { Time: not null, MissedEnd: { } end })
            notices.Add(
                new ChangeNotice($"Its time on the site ends at {end:u}, before it comes out.").WithCode(
                    ChangeNotice.AfterExpiry,
                    ("time", $"{end:O}")
                )
            );
        var translations = outcome.Time is null ? [] : await editor.ListTranslationsAsync(after.Id, cancellation);
        var waiting = translations.Where(one => DeskRoutes.ToState(one, now).State == ArticleStates.Embargoed);
        if (outcome.WithTranslations(waiting.Select(one => one.Article.UnpublishAt)).MissedTranslationEnd is { } missed)
            notices.Add(new($"A translation's time on the site ends at {missed:u}, before it comes out."));
        if (outcome.IsAheadOfOriginal)
            notices.Add(new("It comes out before its original.") { Code = ChangeNotice.AheadOfOriginal });
        return notices;
    }
}
