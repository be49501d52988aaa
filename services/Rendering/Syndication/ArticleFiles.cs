using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Syndication;

/// <summary>Articles in the formats of news systems, each at the address of its page with a suffix.</summary>
internal sealed class ArticleFiles(
    IReadModel model,
    MessagePages messages,
    IOptions<SiteOptions> site,
    IOptions<SyndicationOptions> syndication
)
{
    /// <summary>The article whose page is at a decoded address.</summary>
    public async Task<PageResponse> GetAsync(string page, ArticleFormat format, CancellationToken cancellation)
    {
        if (
            ArticleUrls.FindArticleId(page) is not { } id
            || await model.FindAsync(id, cancellation) is not { } article
            || article.IsForgotten()
        )
            return await messages.NotFoundAsync(cancellation);
        article = site.Value.GetTaxonomy().RemoveHiddenTopics(article);
        var feed = await FeedPosts.AddAsync(CreateFeed(article), model, cancellation);
        return ArticleUrls.Resolve(page, article) switch
        {
            ArticleUrlState.Gone => await messages.GoneAsync(article, cancellation),
            ArticleUrlState.Moved => PageResponse.Redirect(article.Path + format.Suffix, permanent: true) with
            {
                Article = article,
            },
            _ when format.Write(feed, article) is { } content => new PageResponse(
                StatusCodes.Status200OK,
                format.MediaType + "; charset=utf-8",
                content
            )
            {
                Article = article,
                Tags = [PageTags.ForArticle(article), .. FeedPosts.GetTags(feed)],
            },
            _ => await messages.NotFoundAsync(cancellation),
        };
    }

    private FeedContent CreateFeed(Article article) =>
        new()
        {
            Site = site.Value,
            Syndication = syndication.Value,
            Title = article.Headline,
            Path = article.Path!,
            Language = article.Language,
            Articles = [article],
        };
}
