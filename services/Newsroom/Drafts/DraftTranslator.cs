using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Makes the draft in which an article is translated.</summary>
internal sealed class DraftTranslator(
    DocumentCollection<Draft> drafts,
    DraftStore store,
    DraftOpener opener,
    DraftWorkflow workflow,
    IngestionClient api,
    IOptions<SiteOptions> site,
    UiText text
)
{
    /// <summary>Selects the translations of some articles that were never published.</summary>
    public static DocumentQuery<Draft> SelectUnpublished(IReadOnlyList<string> articleIds) =>
        new(Draft.ByArticleId.Is(null), Draft.ByOriginalId.In(articleIds));

    /// <summary>The draft of the translation into an edition's language. A new one has the original's text.</summary>
    public async Task<Result<Draft>> TranslateAsync(string articleId, string language, CancellationToken cancellation)
    {
        var read = await api.Articles.FindWithContentAsync(articleId);
        if (read.Value is not { Article: { } article } original)
            return read.Problem!;
        if (original.State is not (ArticleStates.Published or ArticleStates.Embargoed))
            return new Problem(text["translate.error.state"], StatusCodes.Status409Conflict);
        if (!Translations.ListLanguages(site.Value, DraftArticle.GetText(article["language"])).Contains(language))
            return new Problem(text["translate.error.language"]);
        // The story may have the language already, as the original or as another of its translations.
        if (DraftArticle.GetOriginal(article) is not null)
            return new Problem(text["translate.error.translation"], StatusCodes.Status409Conflict);
        var stored = await api.Articles.ListAsync(new(1) { TranslationOf = original.Id, Language = language });
        if (!stored.Ok)
            return stored.Problem;
        if (stored.Value.Articles.FirstOrDefault() is { } translation)
            return await opener.OpenAsync(translation.Id, cancellation);
        foreach (var draft in await drafts.ListAsync(SelectUnpublished([original.Id]), cancellation))
            if (
                draft.State != DraftState.Binned
                && DraftArticle.GetText(DraftArticle.Parse(draft.Article)["language"]) == language
            )
                return await store.FindAsync(draft.Id, cancellation);
        // What ends the original ends its translation too.
        foreach (var name in DraftArticle.OwnFields.Except(["unpublishAt"]))
            article.Remove(name);
        article["language"] = language;
        article["translationOf"] = new JsonObject { ["id"] = original.Id, ["version"] = original.Version };
        return await workflow.CreateAsync(article, cancellation);
    }
}
