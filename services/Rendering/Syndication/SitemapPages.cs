using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// The sitemaps: an index, one or more files for each month, one for lists, and one or more for Google News.
/// </summary>
internal sealed partial class SitemapPages(
    IReadModel model,
    ReadModelUpdater updater,
    MessagePages messages,
    StaticPageCatalog staticPages,
    CanonicalUrls canonicalUrls,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    /// <summary>Path of the index.</summary>
    public const string Index = "/sitemap.xml";

    /// <summary>Path of the sitemap for Google News.</summary>
    public const string News = "/sitemap-news.xml";

    private const string Lists = "lists";

    // The newest sections. The protocol allows 50,000, but the articles of older ones are in the monthly files anyway.
    private const int MostLists = 5_000;

    // Articles of two days; their index has at most twenty files.
    private const int MostNews = 20_000;

    public async Task<PageResponse> GetIndexAsync(CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return messages.Unavailable();
        var months = await model.ListMonthsAsync(cancellation);
        var files = months.SelectMany(month =>
            Enumerable
                .Range(1, FilesOf(month.Count, Sitemap.MaxArticles))
                .Select(number => (PathOf(month.Start, number), (DateTimeOffset?)month.Changed))
        );
        return ToResponse(Sitemap.WriteIndex(site.Value, files.Prepend((PathOf(Lists, 1), null))));
    }

    /// <summary>
    /// The file <c>/sitemap-{name}.xml</c>: <c>lists</c>, <c>news</c>, <c>news-2</c>, <c>2026-05</c>,
    /// <c>2026-05-2</c>.
    /// </summary>
    public async Task<PageResponse> GetFileAsync(string name, CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return messages.Unavailable();
        if (name == Lists)
            return ToResponse(Sitemap.WritePages(site.Value, await FindListsAsync(cancellation)));
        if (Named().Match(name) is not { Success: true } match)
            return await messages.NotFoundAsync(cancellation);
        var number = match.Groups["number"] is { Success: true } given
            ? int.Parse(given.ValueSpan, CultureInfo.InvariantCulture)
            : (int?)null;
        if (match.Groups["month"] is not { Success: true } month)
            return await GetNewsAsync(number, cancellation);
        return
            DateTime.TryParseExact(
                month.Value,
                "yyyy-MM",
                CultureInfo.InvariantCulture,
                DateTimeStyles.None,
                out var start
            )
            && start < DateTime.MaxValue.AddMonths(-1)
            ? await GetMonthAsync(new DateTimeOffset(start, TimeSpan.Zero), number ?? 1, cancellation)
            : await messages.NotFoundAsync(cancellation);
    }

    private async Task<PageResponse> GetMonthAsync(DateTimeOffset start, int number, CancellationToken cancellation)
    {
        var articles = await model.ListPublishedAsync(
            start,
            start.AddMonths(1),
            (number - 1) * Sitemap.MaxArticles,
            Sitemap.MaxArticles,
            cancellation
        );
        var indexable = await SelectIndexableAsync(articles, cancellation);
        return articles.Count == 0
            ? await messages.NotFoundAsync(cancellation)
            : ToResponse(
                Sitemap.WritePages(
                    site.Value,
                    indexable
                        .Select(article => (article.Path!, (DateTimeOffset?)(article.Refiled ?? article.Updated)))
                        .DefaultIfEmpty(("/", null))
                )
            );
    }

    // One file while the articles fit; else an index of several files. The schema wants one page at least, so the home
    // page stands in while nothing is news.
    private async Task<PageResponse> GetNewsAsync(int? number, CancellationToken cancellation)
    {
        var now = time.Now();
        var skip = ((number ?? 1) - 1) * Sitemap.MaxNewsArticles;
        var articles = await model.ListPublishedAsync(
            now - Sitemap.NewsAge,
            now.AddMilliseconds(1),
            skip,
            number is null ? MostNews : Sitemap.MaxNewsArticles,
            cancellation
        );
        if (number is null && articles.Count > Sitemap.MaxNewsArticles)
            return ToResponse(
                Sitemap.WriteIndex(
                    site.Value,
                    Enumerable
                        .Range(1, FilesOf(articles.Count, Sitemap.MaxNewsArticles))
                        .Select(file => ($"/sitemap-news-{file}.xml", (DateTimeOffset?)null))
                )
            );
        if (await SelectIndexableAsync(articles, cancellation) is [_, ..] news)
            return ToResponse(Sitemap.WriteNews(site.Value, news));
        return number > 1 && articles.Count == 0
            ? await messages.NotFoundAsync(cancellation)
            : ToResponse(Sitemap.WritePages(site.Value, [("/", null)]));
    }

    private async Task<List<(string Path, DateTimeOffset? Changed)>> FindListsAsync(CancellationToken cancellation)
    {
        var found = new List<(string Path, DateTimeOffset? Changed)> { ("/", null) };
        var open = new Queue<string>([SectionAddresses.All]);
        while (open.TryDequeue(out var above) && found.Count < MostLists)
            foreach (var section in await model.ListSubsectionsAsync(above, MostLists - found.Count, cancellation))
            {
                found.Add((SectionAddresses.GetPath(site.Value, section.Address), section.Latest));
                open.Enqueue(section.Address);
            }
        foreach (var page in staticPages.List())
            if (await canonicalUrls.IsIndexableAsync(page, cancellation))
                found.Add((page.Path, page.Updated));
        return [.. found.DistinctBy(page => page.Path)];
    }

    private async Task<List<Article>> SelectIndexableAsync(
        IEnumerable<Article> articles,
        CancellationToken cancellation
    )
    {
        var indexable = new List<Article>();
        foreach (var article in articles)
            if (await canonicalUrls.IsIndexableAsync(article, cancellation))
                indexable.Add(article);
        return indexable;
    }

    private static int FilesOf(int count, int length) => (count + length - 1) / length;

    private static string PathOf(DateTimeOffset month, int number) =>
        PathOf(month.ToString("yyyy-MM", CultureInfo.InvariantCulture), number);

    // A sitemap may list only URLs in or below its own folder (sitemaps.org, "Sitemap file location").
    private static string PathOf(string name, int number) =>
        number == 1 ? $"/sitemap-{name}.xml" : $"/sitemap-{name}-{number}.xml";

    private static PageResponse ToResponse(byte[] xml) =>
        new(StatusCodes.Status200OK, "application/xml; charset=utf-8", xml) { Tags = [PageTags.Feed, ArticleTag.Any] };

    [GeneratedRegex(
        "^(?:news|(?<month>[0-9]{4}-(?:0[1-9]|1[0-2])))(?:-(?<number>[1-9][0-9]{0,2}))?$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Named();
}
