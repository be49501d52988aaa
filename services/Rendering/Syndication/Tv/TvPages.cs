using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Syndication.Tv;

/// <summary>Video feeds for TV sets.</summary>
internal sealed class TvPages(
    IReadModel model,
    ReadModelUpdater updater,
    MessagePages messages,
    IOptions<SyndicationOptions> syndication
)
{
    /// <summary>Articles on a page of the search feed and the Media RSS feed.</summary>
    public const int PageSize = 100;

    // More than fit in Roku's 500 KB.
    private const int MostOnChannel = 1_000;

    public async Task<PageResponse> GetRokuChannelAsync(BroadcastScope scope, CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return messages.Unavailable();
        var articles = await model.ListArticlesAsync(
            scope.GetList(TvVideo.List),
            0,
            MostOnChannel,
            bodies: false,
            cancellation
        );
        var updated = articles.Count > 0 ? articles.Max(article => article.Updated) : DateTimeOffset.UnixEpoch;
        return ToResponse(
            "application/json",
            RokuChannelWriter.Write(scope, articles.SelectMany(article => ListPlayable(scope, article)), updated)
        );
    }

    public Task<PageResponse> GetRokuSearchAsync(BroadcastScope scope, string? page, CancellationToken cancellation) =>
        GetPageAsync(
            scope,
            page,
            "application/json",
            (videos, number, more) =>
                RokuSearchWriter.Write(
                    scope,
                    syndication.Value,
                    videos,
                    more ? AddressOf(scope, BroadcastPaths.RokuSearch, number + 1) : null
                ),
            cancellation
        );

    public Task<PageResponse> GetMrssAsync(BroadcastScope scope, string? page, CancellationToken cancellation) =>
        GetPageAsync(
            scope,
            page,
            "application/rss+xml",
            (videos, number, more) =>
                MrssWriter.Write(
                    scope,
                    number == 1 ? scope.Channels : [],
                    videos,
                    AddressOf(scope, BroadcastPaths.Mrss, number),
                    more ? AddressOf(scope, BroadcastPaths.Mrss, number + 1) : null
                ),
            cancellation
        );

    private async Task<PageResponse> GetPageAsync(
        BroadcastScope scope,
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
            scope.GetList(TvVideo.List),
            (number - 1) * PageSize,
            PageSize + 1,
            bodies: false,
            cancellation
        );
        if (articles.Count == 0 && number > 1)
            return await messages.NotFoundAsync(cancellation);
        var videos = articles.Take(PageSize).SelectMany(article => ListPlayable(scope, article)).ToList();
        return ToResponse(mediaType, write(videos, number, articles.Count > PageSize));
    }

    private static IEnumerable<TvVideo> ListPlayable(BroadcastScope scope, Article article) =>
        TvVideo.ListPlayable(scope, scope.Site.GetTaxonomy().RemoveHiddenTopics(article));

    private static string AddressOf(BroadcastScope scope, string path, int number) =>
        scope.GetFeedUrl(path + (number == 1 ? "" : $"?page={number}"));

    private static PageResponse ToResponse(string mediaType, byte[] content) =>
        new(StatusCodes.Status200OK, mediaType + "; charset=utf-8", content) { Tags = [PageTags.Feed, ArticleTag.Any] };
}
