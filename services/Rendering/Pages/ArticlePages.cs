using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Sponsors;
using Broadsheet.Site.Terms;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>Reads an article with all that its page shows beside it, and renders the page.</summary>
internal sealed class ArticlePages(
    IReadModel model,
    RelatedArticlesClient relatedClient,
    MostReadArticles mostRead,
    PageContextBuilder contexts,
    ThemeLists themeLists,
    MessagePages messages,
    SponsorCatalog sponsors,
    CanonicalUrls canonicalUrls,
    IOptions<SiteOptions> site
)
{
    private const int MaxRelated = 4;
    private const int PostsOnPage = 50;
    private const int MostKeyEvents = 20;
    private const int MaxSameStory = 20;
    private const int CandidatesForNewest = 20;

    private PublicationProfile Publication => PublicationProfile.For(site.Value);

    /// <summary>The page of an article, or of a post in a live blog, at an address; null if there is none.</summary>
    public async Task<PageResponse?> FindAsync(
        string path,
        CancellationToken cancellation,
        PageVariant variant = PageVariant.Teaser,
        string? mirror = null
    )
    {
        var (address, postId) = ArticleUrls.SplitPost(path);
        if (
            ArticleUrls.FindArticleId(address) is not { } id
            || await FindWithRelatedAsync(id, cancellation) is not ({ } article, var cachedRelated)
            || article.IsForgotten()
        )
            return null;
        return ArticleUrls.Resolve(address, article) switch
        {
            ArticleUrlState.Gone => await messages.GoneAsync(article, cancellation),
            ArticleUrlState.Moved => PageResponse.Redirect(
                postId is null ? article.Path! : $"{article.Path}/{postId}",
                permanent: true
            ) with
            {
                Article = article,
            },
            _ => await RenderAsync(article, postId, cachedRelated, variant, cancellation, mirror: mirror),
        };
    }

    /// <summary>Redirects a permanent link to the article's present address.</summary>
    public async Task<PageResponse> FollowPermanentLinkAsync(string id, CancellationToken cancellation) =>
        await model.FindAsync(id, cancellation) switch
        {
            null => await model.ListArticlesAsync(ListNames.MergedCopy(id), 0, 1, bodies: false, cancellation)
                is [var original]
                ? original.Status == ArticleStatus.Withdrawn
                    ? await messages.GoneAsync(original, cancellation)
                    : PageResponse.Redirect(original.Path!, permanent: false)
                : await messages.NotFoundAsync(Publication.First, cancellation),
            var sample when sample.IsForgotten() => await messages.NotFoundAsync(Publication.First, cancellation),
            { Status: ArticleStatus.Withdrawn } article => await messages.GoneAsync(article, cancellation),
            var article => PageResponse.Redirect(article.Path!, permanent: false) with { Article = article },
        };

    /// <summary>The page of an article that is not stored. It has no tags, so nothing may cache it.</summary>
    public async Task<PageResponse> PreviewAsync(Article article, CancellationToken cancellation) =>
        // Search is not asked for related articles: its answer would be cached for the public page.
        await RenderAsync(article, null, [], PageVariant.Whole, cancellation, isPreview: true) with
        {
            Article = null,
            Tags = [],
        };

    /// <summary>The same text as a static page.</summary>
    public async Task<PageResponse> PreviewAsPageAsync(Article text, CancellationToken cancellation)
    {
        var edition = Publication.EditionOf(text);
        var context = await contexts.BuildAsync(edition, cancellation) with { IsPreview = true };
        var stored = new StaticPage
        {
            Title = text.Headline,
            Standfirst = text.Standfirst,
            Body = text.Body,
            Language = text.Language,
            Pictures = text.Pictures,
            Template = text.Template,
        };
        var page = HousePageView.AddContent(
            new(edition, text.Path!, text.Headline, SafeHtml.None) { Language = text.Language, Stored = stored },
            stored,
            site.Value,
            isAlone: true
        );
        return PageResponse.FromPage(context, HousePageView.Render(context, page) with { Path = null });
    }

    // The article together with its related articles; null for these if they are not cached.
    private async Task<(Article? Article, IReadOnlyList<Article>? Related)> FindWithRelatedAsync(
        string id,
        CancellationToken cancellation
    ) =>
        relatedClient.FindCached(id) is { } relatedIds
            ? await model.FindAsync(id, relatedIds, cancellation)
            : (await model.FindAsync(id, cancellation), null);

    private async Task<PageResponse> RenderAsync(
        Article article,
        string? postId,
        IReadOnlyList<Article>? cached,
        PageVariant variant,
        CancellationToken cancellation,
        bool isPreview = false,
        string? mirror = null
    )
    {
        if (variant is PageVariant.Whole or PageVariant.Gift)
            article = Paywall.Join(article);
        var first = postId is null ? null : await model.FindPostAsync(postId, cancellation);
        if (postId is not null && (first?.ArticleId != article.Id || article.RestrictedTo is not null))
            return await messages.NotFoundAsync(Publication.EditionOf(article), cancellation);
        if (first is { Status: ArticleStatus.Withdrawn })
            return await messages.PostGoneAsync(Publication.EditionOf(article), cancellation);
        var isLiveBlog = article.Kind == ArticleKind.Live || first is not null;
        var postsTask = isLiveBlog
            ? model.ListPostsAsync(article.Id, first, PostsOnPage, MostKeyEvents, cancellation)
            : Task.FromResult(LivePostList.Empty);
        // Concurrently, because each may be a request to a database or to Search.
        var edition = Publication.EditionOf(article);
        var (contextTask, mostReadTask, sameStoryTask, relatedTask) = (
            contexts.BuildAsync(edition, cancellation),
            mostRead.FindAsync(edition, cancellation),
            FindSameStoryAsync(article, cancellation),
            TryFindRelatedAsync(article, cached, cancellation)
        );
        var (context, sameStory) = (
            await contextTask with
            {
                Mirror = mirror,
                Sponsor = sponsors.Choose(SponsorSlot.Article, article),
                MostRead = [.. (await mostReadTask).Where(other => other.Id != article.Id)],
            },
            await sameStoryTask
        );
        if (isPreview)
            context = context with { IsPreview = true, OtherAddresses = [] };
        var similar = await relatedTask;
        var named = await FindNamedAsync(article, cancellation);
        sameStory =
        [
            .. sameStory.Where(other => other.Language != article.Language || !named.Exists(one => one.Id == other.Id)),
        ];
        var related = (similar ?? [])
            .Where(Retractions.MayBePromoted)
            .ExceptBy(sameStory.Concat(named).Select(other => other.Id), other => other.Id)
            .Take(Math.Max(0, MaxRelated - named.Count))
            .ToList();
        related.InsertRange(0, named);
        var newest = related.Count > 0 ? [] : await FindNewestAsync(edition, article, cancellation);
        var otherTags = sameStory
            .Select(PageTags.ForArticle)
            .Concat(related.Select(PageTags.ForCard))
            .Concat(newest.Concat(context.MostRead).Select(PageTags.ForHeadline))
            .Distinct();
        var posts = await postsTask;
        article = site.Value.GetTaxonomy().RemoveHiddenTopics(article);
        var view = ArticleView.Render(
            context,
            posts.LastChange > article.Updated ? article with { Updated = posts.LastChange.Value } : article,
            new RelatedContent
            {
                SameStory = sameStory,
                Related = related,
                Newest = newest,
                Posts = posts,
            },
            variant
        );
        view = view with
        {
            CanonicalUrl = await canonicalUrls.FindOverrideAsync(article, cancellation),
            UnindexedPaths = await canonicalUrls.ListUnindexedAsync(view, sameStory, cancellation),
        };
        view = await themeLists.AddAsync(context, view, null, cancellation);
        return PageResponse.FromPage(context, view) with
        {
            Variant = variant,
            IsIncomplete = similar is null,
            CacheControl = variant == PageVariant.Outage ? "no-store" : null,
            Article = article,
            Tags =
            [
                PageTags.ForArticle(article),
                PageTags.Mirrors,
                .. isLiveBlog ? [PageTags.ForPosts(article.Id)] : Array.Empty<string>(),
                .. article.Story is { Length: > 0 } story
                    ? [ListNames.PageTagOf(ListNames.Story(story))!]
                    : Array.Empty<string>(),
                .. otherTags,
                // Every change evicts this tag. That of a hidden article would give away its id.
                .. named.Count < article.RelatedIds?.Count ? [PageTags.Home] : Array.Empty<string>(),
            ],
        };
    }

    private async Task<List<Article>> FindNamedAsync(Article article, CancellationToken cancellation)
    {
        var named = article.RelatedIds is [_, ..] ids ? await model.FindAsync(ids, cancellation) : [];
        return [.. named.Where(other => other.Status == ArticleStatus.Published && other.Id != article.Id)];
    }

    private async Task<IReadOnlyList<Article>> FindSameStoryAsync(Article article, CancellationToken cancellation) =>
        article.Story is { Length: > 0 } story
            ?
            [
                .. (
                    await model.ListArticlesAsync(ListNames.Story(story), 0, MaxSameStory, bodies: false, cancellation)
                ).Where(other => other.Id != article.Id),
            ]
            : [];

    // One article for each other story, in the language of this one.
    private async Task<IReadOnlyList<Article>> FindNewestAsync(
        Edition edition,
        Article article,
        CancellationToken cancellation
    ) =>
        [
            .. (await model.ListArticlesAsync(edition.ListName, 0, CandidatesForNewest, bodies: false, cancellation))
                .Where(other => other.Id != article.Id && other.Language == article.Language && other.MayBePromoted())
                .DistinctBy(other => other.Story ?? other.Id)
                .Where(other => other.Story is null || other.Story != article.Story)
                .Take(MaxRelated),
        ];

    // Null if Search is down, or does not have the article yet.
    private async Task<IReadOnlyList<Article>?> TryFindRelatedAsync(
        Article article,
        IReadOnlyList<Article>? cached,
        CancellationToken cancellation
    ) =>
        cached
        ?? await relatedClient.TryFindRelatedAsync(article, cancellation) switch
        {
            null => null,
            [] => [],
            var ids => await model.FindAsync(ids, cancellation),
        };
}
