using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Syndication;

/// <summary>Feeds of the site and of each list, in pages.</summary>
internal sealed class FeedPages(
    IReadModel model,
    ReadModelUpdater updater,
    SitePages pages,
    MessagePages messages,
    IOptions<SiteOptions> site,
    IOptions<SyndicationOptions> syndication
)
{
    /// <summary>Articles on a page.</summary>
    public const int PageSize = 30;

    /// <summary>
    /// The feed of the list at <paramref name="list"/>, a decoded address without a trailing slash; the site's feed if
    /// it is empty.
    /// </summary>
    public async Task<PageResponse> GetFeedAsync(
        string list,
        FeedFormat format,
        string? page,
        CancellationToken cancellation,
        bool withImports = true
    )
    {
        if (!updater.IsComplete)
            return messages.Unavailable();
        if (ArticleUrls.ParsePageNumber(page) is not { } number)
            return await messages.BadRequestAsync(cancellation);
        if (await FindListAsync(list, cancellation) is not { } found)
            return await messages.NotFoundAsync(cancellation);
        if (found.IsMoved)
            return PageResponse.Redirect(
                format.PathFor(found.Path) + (number > 1 ? $"?page={number}" : ""),
                permanent: true
            );
        // One extra article shows whether there is a next page.
        var (skip, take) = ((number - 1) * PageSize, PageSize + 1);
        var isCorrections = ListNames.IsCorrections(found.Address);
        var articles = isCorrections
            ? await model.ListCorrectedAsync(found.Address, skip, take, cancellation)
            : await model.ListArticlesAsync(found.Address, skip, take, bodies: true, cancellation);
        var withdrawn = format.HasDeletionMarks
            ? await model.ListArticlesAsync(ListNames.Withdrawn(found.Address), skip, take, bodies: false, cancellation)
            : [];
        if (articles.Count + withdrawn.Count == 0 && (number > 1 || !found.HasPage))
            return await messages.NotFoundAsync(cancellation);
        var shown = articles
            .Take(PageSize)
            .Where(article => withImports || !article.IsAsImported())
            .Select(site.Value.GetTaxonomy().RemoveHiddenTopics);
        var feed = new FeedContent
        {
            Site = site.Value,
            Syndication = syndication.Value,
            Title = found.Title,
            Path = found.Path,
            Language = found.Language,
            Articles = isCorrections ? CorrectionEntries.Create(shown, found.Language) : [.. shown],
            Withdrawn = isCorrections
                ? CorrectionEntries.Create(withdrawn.Take(PageSize), found.Language)
                : [.. withdrawn.Take(PageSize)],
            PageNumber = number,
            HasMore = articles.Count > PageSize || withdrawn.Count > PageSize,
        };
        feed = await FeedPosts.AddAsync(feed, model, cancellation);
        return new PageResponse(StatusCodes.Status200OK, format.MediaType + "; charset=utf-8", format.Write(feed))
        {
            Tags = [.. found.Tags, .. articles.Take(PageSize).Select(PageTags.ForArticle), .. FeedPosts.GetTags(feed)],
        };
    }

    private sealed record FeedList(
        string Title,
        string Path,
        string Language,
        string Address,
        IReadOnlyList<string> Tags,
        bool HasPage = true,
        bool IsMoved = false
    );

    private async Task<FeedList?> FindListAsync(string list, CancellationToken cancellation)
    {
        var (edition, inside) = PublicationProfile.For(site.Value).EditionIn(list.Trim('/'));
        if (list == "/" || list.StartsWith("//", StringComparison.Ordinal))
            return null;
        if (inside.Length == 0)
            return new(edition.Name, edition.Home, edition.Language, edition.ListName, [PageTags.Feed]);
        if (await pages.GetListAsync(edition, inside, cancellation) is var (name, page))
            return new(
                $"{page.Name} | {edition.Name}",
                page.Path,
                page.Language,
                name,
                [page.Tag, .. page.OtherTags],
                IsMoved: page.IsMoved
            );
        // A list loses its page with its last article, but its subscribers still need the deletion mark.
        foreach (var emptied in SitePages.FindListNames(edition, TermAddress.Unspell(site.Value, inside)))
            if (
                ListNames.PageTagOf(emptied) is { } tag
                && await model.CountArticlesAsync(ListNames.Withdrawn(emptied), cancellation) > 0
            )
                return new(
                    edition.Name,
                    SectionAddresses.Encode(list),
                    edition.Language,
                    emptied,
                    [tag],
                    HasPage: false
                );
        return null;
    }
}
