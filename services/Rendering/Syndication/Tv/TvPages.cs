using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Syndication.Tv;

/// <summary>Video feeds for TV sets.</summary>
internal sealed class TvPages(
    IReadModel model,
    ReadModelUpdater updater,
    MessagePages messages,
    IOptions<SiteOptions> site,
    IOptions<SyndicationOptions> syndication
)
{
    /// <summary>Articles on a page of the search feed and the Media RSS feed.</summary>
    public const int PageSize = 100;

    // More than fit in Roku's 500 KB.
    private const int MostOnChannel = 1_000;
    private const string Search = "/tv/roku-search.json";
    private const string Media = "/tv/mrss.xml";

    public async Task<PageResponse> GetRokuChannelAsync(CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return messages.Unavailable();
        var articles = await model.ListArticlesAsync(TvVideo.List, 0, MostOnChannel, bodies: false, cancellation);
        var updated = articles.Count > 0 ? articles.Max(article => article.Updated) : DateTimeOffset.UnixEpoch;
        return ToResponse(
            "application/json",
            RokuChannelWriter.Write(site.Value, articles.SelectMany(ListPlayable), updated)
        );
    }

    public Task<PageResponse> GetRokuSearchAsync(string? page, CancellationToken cancellation) =>
        GetPageAsync(
            page,
            "application/json",
            (videos, number, more) =>
                RokuSearchWriter.Write(
                    site.Value,
                    syndication.Value,
                    videos,
                    more ? AddressOf(Search, number + 1) : null
                ),
            cancellation
        );

    public Task<PageResponse> GetMrssAsync(string? page, CancellationToken cancellation) =>
        GetPageAsync(
            page,
            "application/rss+xml",
            (videos, number, more) =>
                MrssWriter.Write(
                    site.Value,
                    videos,
                    AddressOf(Media, number),
                    more ? AddressOf(Media, number + 1) : null
                ),
            cancellation
        );

    private async Task<PageResponse> GetPageAsync(
        string? page,
        string mediaType,
        Func<IReadOnlyList<TvVideo>, int, bool, byte[]> write,
        CancellationToken cancellation
    )
    {
        if (!updater.IsComplete)
            return messages.Unavailable();
        if (ArticleUrls.ParsePageNumber(page) is not { } number)
            return await messages.BadRequestAsync(cancellation);
        // One extra article shows whether there is a next page.
        var articles = await model.ListArticlesAsync(
            TvVideo.List,
            (number - 1) * PageSize,
            PageSize + 1,
            bodies: false,
            cancellation
        );
        if (articles.Count == 0 && number > 1)
            return await messages.NotFoundAsync(cancellation);
        var videos = articles.Take(PageSize).SelectMany(ListPlayable).ToList();
        return ToResponse(mediaType, write(videos, number, articles.Count > PageSize));
    }

    private IEnumerable<TvVideo> ListPlayable(Contracts.Article article) =>
        TvVideo.ListPlayable(site.Value, site.Value.GetTaxonomy().RemoveHiddenTopics(article));

    private string AddressOf(string path, int number) =>
        site.Value.AddressOf(path + (number == 1 ? "" : $"?page={number}"));

    private static PageResponse ToResponse(string mediaType, byte[] content) =>
        new(StatusCodes.Status200OK, mediaType + "; charset=utf-8", content) { Tags = [PageTags.Feed, ArticleTag.Any] };
}
