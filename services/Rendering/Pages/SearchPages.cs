using System.Globalization;
using System.Net;
using Broadsheet.Clients.Search;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using MongoDB.Driver;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// The search page. It asks Search over HTTP; without an answer it shows the form and a message. While the database is
/// down, it shows the results without pictures, ideas and links to lists.
/// </summary>
internal sealed partial class SearchPages(
    SitePages site,
    PageContextBuilder contexts,
    MessagePages messages,
    IReadModel model,
    SearchClient searches,
    ILogger<SearchPages> logger,
    OutageSignal? outage = null
)
{
    // The topics and authors of the newest articles are offered as searches.
    private const int ArticlesForIdeas = 100;
    private const int MaxIdeas = 40;

    private const int MaxQueryLength = 200;

    public async Task<PageResponse> GetResultsAsync(
        Edition edition,
        IQueryCollection query,
        CancellationToken cancellation
    )
    {
        var context = await ReadOptionalAsync(() => contexts.BuildAsync(edition, cancellation))
            ?? contexts.BuildFromMemory(edition);
        var ideas = await ReadOptionalAsync(() => FindIdeasAsync(context, cancellation)) ?? [];
        if (!query.ContainsKey("q"))
            return PageResponse.FromPage(
                context,
                SearchView.Render(context, new SearchPageQuery("") { Ideas = ideas }, null)
            );
        if (ParseQuery(query) is not { } search)
            return await messages.BadRequestAsync(edition, cancellation);
        search = search with
        {
            Ideas = ideas,
            Section = search.Section is null ? null : TermAddress.ResolveSection(context.Site, search.Section),
        };

        // Not linked to the request's token, which an outage of the database cancels.
        var response = await searches
            .SearchAsync(search.FormatForSearch(context.Site.FindZone()), search.Page, CancellationToken.None)
            .CatchOutageAsync();
        if (response.Problem?.Status == StatusCodes.Status400BadRequest)
            return await messages.BadRequestAsync(edition, cancellation);
        if (response.Value is not { } found)
        {
            Log.SearchFailed(logger, response.Problem?.Detail);
            var page = SearchView.RenderUnavailable(context, search);
            return PageResponse.FromPage(context, page, StatusCodes.Status503ServiceUnavailable) with
            {
                RetryAfter = 30,
            };
        }
        if (found.Hits.Count == 0 && search.Page > 1)
            return await messages.NotFoundAsync(edition, cancellation);
        var results = new SearchPageResults(found)
        {
            Articles = await ReadOptionalAsync(() => FindArticlesAsync(found.Hits, cancellation)) ?? [],
            Named = await ReadOptionalAsync(() => FindNamedAsync(context, search, found, cancellation)) ?? [],
        };
        return PageResponse.FromPage(context, SearchView.Render(context, search, results));
    }

    // Null if the database is down, or goes down meanwhile.
    private async Task<T?> ReadOptionalAsync<T>(Func<Task<T>> read)
        where T : class
    {
        var down = outage?.GetToken() ?? CancellationToken.None;
        try
        {
            return down.IsCancellationRequested ? null : await read().WaitAsync(down);
        }
        catch (Exception exception) when (down.IsCancellationRequested || exception is MongoException)
        {
            return null;
        }
    }

    // Names of sections, and the topics and authors that most of the newest articles have.
    private async Task<IReadOnlyList<string>> FindIdeasAsync(PageContext context, CancellationToken cancellation)
    {
        var articles = await model.ListArticlesAsync(
            context.Edition.ListName,
            0,
            ArticlesForIdeas,
            bodies: false,
            cancellation
        );
        return
        [
            .. context
                .Navigation.Select(section => section.Name)
                .Concat(
                    articles
                        .Select(context.Site.GetTaxonomy().RemoveHiddenTopics)
                        .SelectMany(article => article.Topics.Concat(article.Bylines.Select(byline => byline.Name)))
                        .CountBy(name => name)
                        .OrderByDescending(name => name.Value)
                        .Select(name => name.Key)
                )
                .DistinctBy(NameKey.Create)
                .Take(MaxIdeas),
        ];
    }

    private async Task<Dictionary<string, Article>> FindArticlesAsync(
        IReadOnlyList<ArticleHit> hits,
        CancellationToken cancellation
    ) =>
        (await model.FindAsync([.. hits.Select(hit => hit.Id)], cancellation))
            .Where(article => article.Status == ArticleStatus.Published)
            .ToDictionary(article => article.Id);

    private async Task<IReadOnlyList<ListPage>> FindNamedAsync(
        PageContext context,
        SearchPageQuery search,
        SearchResponse results,
        CancellationToken cancellation
    )
    {
        if (search is not { IsNarrowed: false, Page: 1 })
            return [];
        var words = results.IsCorrected ? results.Suggestion! : search.Words;
        var (slug, key) = (Slug.Create(words), NameKey.Create(words));
        if (key.Length == 0)
            return [];
        var named = results
            .Sections.Where(section => slug.Length > 0 && Slug.Create(section.Name) == slug)
            .Take(1)
            .Select(section => new ListPage(
                section.Name,
                context.Edition.Language,
                SectionAddresses.GetPath(context.Site, section.Address),
                ""
            )
            {
                Kind = context.Strings.Section,
            })
            .ToList();
        foreach (var folder in new[] { "topics/", "authors/" })
            if (await site.GetListAsync(context.Edition, folder + key, cancellation) is var (_, list))
                named.Add(list);
        return named;
    }

    // Null if a parameter is invalid.
    private static SearchPageQuery? ParseQuery(IQueryCollection query)
    {
        var words = query["q"].ToString().Trim();
        var section = query["section"].ToString() is { Length: > 0 } address ? address : null;
        if (
            words.Length > MaxQueryLength
            || section?.Length > MaxQueryLength
            || !ArticleUrls.TryParsePageNumber(query["page"], out var page)
            || !TryParseDay(query["from"], out var from)
            || !TryParseDay(query["to"], out var to)
        )
            return null;
        var sort = query["sort"].ToString() is ("newest" or "oldest") and var order ? order : null;
        var asTyped = query["correct"] == "no";
        // Dates in reverse order are swapped.
        return from > to
            ? new(words, section, to, from, sort, page ?? 1, asTyped)
            : new(words, section, from, to, sort, page ?? 1, asTyped);
    }

    private static bool TryParseDay(string? text, out DateOnly? day)
    {
        day = null;
        if (string.IsNullOrEmpty(text))
            return true;
        if (
            !DateOnly.TryParseExact(
                text,
                "yyyy-MM-dd",
                CultureInfo.InvariantCulture,
                DateTimeStyles.None,
                out var parsed
            )
        )
            return false;
        day = parsed;
        return true;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Showed the search page without results, because Search did not answer: {Reason}"
        )]
        public static partial void SearchFailed(ILogger logger, string? reason);
    }
}
