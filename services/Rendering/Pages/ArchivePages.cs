using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>The articles of a year, a month or a day in the publication's time zone, from all editions.</summary>
internal sealed class ArchivePages(
    IReadModel model,
    PageContextBuilder contexts,
    MessagePages messages,
    IOptions<SiteOptions> site
)
{
    // Skipping takes time, so a longer period is read by its parts.
    private const int MaxPages = 200;
    private const int PageSize = 48;

    /// <summary>The page at a key of <see cref="FormerUrl"/>; null if it names no period with articles.</summary>
    public async Task<PageResponse?> FindAsync(string key, IQueryCollection query, CancellationToken cancellation)
    {
        if (ArchivePeriod.Parse(key) is not { } period)
            return null;
        var edition = PublicationProfile.For(site.Value).First;
        if (!ArticleUrls.TryParsePageNumber(query["page"], out var requested))
            return await messages.BadRequestAsync(edition, cancellation);
        var number = requested ?? 1;
        var articles = number is < 1 or > MaxPages
            ? []
            : await ListAsync(period, (number - 1) * PageSize, PageSize + 1, cancellation);
        if (articles.Count == 0)
            return null;
        var parts = period.ListParts().ToList();
        var firsts = await Task.WhenAll(parts.Select(part => ListAsync(part, 0, 1, cancellation)));
        var (context, shown) = (await contexts.BuildAsync(edition, cancellation), articles.Take(PageSize).ToList());
        var page = ArchiveView.Render(
            context,
            period,
            [.. parts.Where((_, at) => firsts[at].Count > 0)],
            shown,
            number,
            hasOlder: articles.Count > PageSize && number < MaxPages
        );
        return PageResponse.FromPage(context, page) with
        {
            Tags = [PageTags.Feed, .. shown.Select(PageTags.ForArticle)],
        };
    }

    /// <summary>
    /// The redirect from one of WordPress's URLs of a period; null if the key is none, or it has no articles.
    /// </summary>
    /// <param name="key">A key of <see cref="FormerUrl"/>.</param>
    /// <param name="isOwnUrlFormer">Whether the request was for a feed or a later page below the key.</param>
    /// <param name="cancellation">Cancels the lookup.</param>
    public async Task<PageResponse?> FindFormerAsync(string key, bool isOwnUrlFormer, CancellationToken cancellation) =>
        ArchivePeriod.Parse(key) is { } period
        && (isOwnUrlFormer || period.Path != key)
        && await ListAsync(period, 0, 1, cancellation) is [_]
            ? PageResponse.Redirect(period.Path, permanent: true)
            : null;

    private Task<IReadOnlyList<Article>> ListAsync(
        ArchivePeriod period,
        int skip,
        int take,
        CancellationToken cancellation
    )
    {
        var zone = PublicationProfile.For(site.Value).Zone;
        return model.ListPublishedAsync(ToTime(period.Start), ToTime(period.End), skip, take, cancellation);

        DateTimeOffset ToTime(DateTime midnight) =>
            new DateTimeOffset(midnight, zone.GetUtcOffset(midnight)).ToUniversalTime();
    }
}
