using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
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
    public async Task<PageResponse> GetAsync(
        string page,
        ArticleFormat format,
        CancellationToken cancellation,
        PageVariant variant = PageVariant.Teaser
    )
    {
        if (
            ArticleUrls.FindArticleId(page) is not { } id
            || await model.FindAsync(id, cancellation) is not { } article
            || article.IsForgotten()
        )
            return await messages.NotFoundAsync(cancellation);
        // Captions belong to the members' player. The formats of news systems have the teaser for everybody.
        var isForMembers = article.Restricted is not null && format.MediaType == CaptionFile.MediaType;
        if (isForMembers && variant is PageVariant.Whole or PageVariant.Gift)
            article = Paywall.Join(article);
        article = site.Value.GetTaxonomy().RemoveHiddenTopics(article);
        var feed = await FeedPosts.AddAsync(CreateFeed(article), model, cancellation);
        var response = ArticleUrls.Resolve(page, article) switch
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
        return isForMembers ? response with { Article = article, Variant = variant } : response;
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
