using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Site.Settings;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Finds the texts that an export keeps from the public while this site shows them, as when the old site has closed a
/// post since the last import. An editor decides whether to take them down.
/// </summary>
internal sealed class ExposureFinder(
    IAcceptanceStore acceptances,
    DocumentCollection<ReviewItem> reviews,
    StorageClient storage
)
{
    /// <summary>A note for each such post or page, by the id of its article.</summary>
    public async Task<Dictionary<string, ImportNote>> FindAsync(
        IEnumerable<ImportPost> posts,
        CancellationToken cancellation
    )
    {
        var notes = new Dictionary<string, ImportNote>();
        foreach (
            var post in posts.Where(post =>
                post is not { Target: ImportTarget.Article or ImportTarget.Page, Article.RestrictedTo: null }
            )
        )
        {
            var path = post.Place is { } page
                ? page.IsLive
                    ? StaticPage.GetUrl(page.Key)
                    : null
                : await FindArticleAsync(post, cancellation);
            if (path is not null)
                notes[post.Article.Id] = new(
                    ImportNote.Exposed,
                    post.Article.Headline,
                    new Finding(
                        "import.exposed",
                        $"It is not public in the export, but readers get it at {path}. Unpublish it if they must not."
                    )
                );
        }
        return notes;
    }

    private async Task<string?> FindArticleAsync(ImportPost post, CancellationToken cancellation)
    {
        var id = post.Article.Id;
        // An editor who released it from review has read why it was held.
        if (
            await acceptances.FindAsync(id, cancellation) is null
            || await reviews.FindAsync(id, cancellation) is { State: ReviewItem.Released }
        )
            return null;
        // While Storage does not answer, a needless warning is better than none.
        var state = await storage.FindStateAsync(id, cancellation).CatchOutageAsync();
        if (state.Problem is { IsErased: true })
            return null;
        var article = state.Value?.Article;
        // The import itself restricts an article that nobody has edited.
        if (
            post.Target == ImportTarget.Article
            && article is not null
            && (article.RestrictedTo is not null || article.IsAsImported())
        )
            return null;
        return article is { Status: ArticleStatus.Withdrawn } ? null : article?.Path ?? "/articles/" + id;
    }
}
