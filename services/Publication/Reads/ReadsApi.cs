using System.Globalization;
using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Reads;

/// <summary>Endpoints for the reads per day and per article.</summary>
internal sealed class ReadsApi(ReadStore reads, StorageClient storage, IOptions<SiteOptions> site)
{
    private const int MaxArticles = 100;

    // A key with a section limit gets its articles from among so many of the most read.
    private const int MaxCandidates = 300;

    private static readonly TimeSpan HeadlineLimit = TimeSpan.FromSeconds(3);

    private static Problem BadLimit => new($"limit: give a number from 0 to {MaxArticles}.");

    public static void Add(WebApplicationBuilder builder)
    {
        builder.Services.AddDocuments(ServiceOptions.IngestionName, ReadDay.Schema);
        builder.Services.AddSingleton<ReadStore>().AddSingleton<ReadsApi>();
    }

    public static void Map(RouteGroupBuilder api)
    {
        var limit = new ApiParameter(
            "limit",
            $"Number of articles, sites and campaigns, 0 to {MaxArticles}; 10 by default.",
            IsInteger: true
        );
        api.MapGet("/reads/hour", (HttpRequest request, ReadsApi reads) => reads.GetHourAsync(request))
            .WithSummary("Count the reads of the last hour, by article and by referring site")
            .WithDescription("Each minute keeps its 50 most read articles and its 50 most frequent sites.")
            .WithMetadata(limit)
            .ProducesProblem(400);
        var group = api.MapGroup("")
            .ProducesProblem(400)
            .WithMetadata(
                new ApiParameter(
                    "days",
                    $"The length of the period in days, 1 to {ReadStore.KeptDays}; by default 30.",
                    IsInteger: true
                ),
                new ApiParameter("to", "The last day of the period, such as `2026-05-03`; by default today.")
            );
        group
            .MapGet("/reads", (HttpRequest request, ReadsApi reads) => reads.GetAsync(request, null))
            .WithSummary("Count the reads of each day, and list the most read articles and where readers came from")
            .WithDescription(
                "The response has every day of the period, the oldest first, in the publication's time zone. A key "
                    + $"with a section limit gets its articles from among the site's {MaxCandidates} most read. "
                    + "Gateways report their 1,000 most read articles every minute, so a crash loses the reads since "
                    + "then. Each day keeps its 100 most frequent sites and campaigns, and days are kept for 400 "
                    + "days. While Storage is down, articles have no `headline` or `path`."
            )
            .WithMetadata(limit);
        group
            .MapGet("/articles/{id}/reads", (string id, HttpRequest request, ReadsApi reads) =>
                reads.GetAsync(request, id)
            )
            .Declare(SectionReach.Article)
            .WithSummary("Count the reads of an article on each day")
            .WithDescription(
                "The response has every day of the period, the oldest first. After three days, a day keeps only its "
                    + "1,000 most read articles, and the others show 0."
            )
            .ProducesProblem(404);
    }

    private async Task<Results<Ok<ReadReport>, ProblemHttpResult>> GetAsync(HttpRequest request, string? id)
    {
        var report = await ReadAsync(request, id, request.HttpContext.RequestAborted);
        return report.Ok ? TypedResults.Ok(report.Value) : report.Problem.ToHttpResult();
    }

    private async Task<Results<Ok<HourReport>, ProblemHttpResult>> GetHourAsync(HttpRequest request)
    {
        if (ReadNumber(request, "limit", 10) is not (>= 0 and <= MaxArticles and var limit))
            return BadLimit.ToHttpResult();
        var cancellation = request.HttpContext.RequestAborted;
        var minutes = await reads.ListLastHourAsync(cancellation);
        var articles = await DescribeAsync(
            ReadDay.Rank(minutes),
            limit,
            RequestActor.GetSections(request),
            cancellation
        );
        if (!articles.Ok)
            return articles.Problem.ToHttpResult();
        var visits = VisitCounts.Sum(minutes.Select(minute => minute.Visits), limit);
        return TypedResults.Ok(new HourReport(minutes.Sum(minute => minute.Total), articles.Value, visits));
    }

    private async Task<Result<ReadReport>> ReadAsync(HttpRequest request, string? id, CancellationToken cancellation)
    {
        var last = reads.Today;
        if (ReadNumber(request, "days", 30) is not (>= 1 and <= ReadStore.KeptDays and var count))
            return new Problem($"days: give a number from 1 to {ReadStore.KeptDays}.");
        if (ReadNumber(request, "limit", 10) is not (>= 0 and <= MaxArticles and var limit))
            return BadLimit;
        if (
            (string?)request.Query["to"] is { } to
            && !(DateOnly.TryParseExact(to, "O", CultureInfo.InvariantCulture, default, out last) && last.Year >= 2000)
        )
            return new Problem("to: give a day like 2026-05-03.");
        // The counts do not depend on Storage, which only knows whether the article exists.
        if (
            id is not null
            && (await storage.FindStateAsync(id, cancellation).CatchOutageAsync()).Problem is { Status: < 500 } unknown
        )
            return unknown;

        var first = last.AddDays(1 - count);
        var stored = (await reads.ListAsync(first, last, cancellation)).ToDictionary(day => day.Id);
        var days = Enumerable
            .Range(0, count)
            .Select(first.AddDays)
            .Select(day => new DayReadCount(day, stored.GetValueOrDefault(ReadDay.GetId(day))?.Count(id) ?? 0))
            .ToList();
        var report = new ReadReport(site.Value.FindZone().Id, days.Sum(day => day.Reads), days, null);
        if (id is not null)
            return report;
        var ranked = ReadDay.Rank(stored.Values.SelectMany(day => day.Shares));
        var articles = await DescribeAsync(ranked, limit, RequestActor.GetSections(request), cancellation);
        return articles.Then<ReadReport>(found =>
            report with
            {
                Articles = found,
                Visits = VisitCounts.Sum(
                    stored.Values.SelectMany(day => day.Shares).Select(share => share.Visits),
                    limit
                ),
            }
        );
    }

    // Headlines are not stored with the counts, where a correction or an erasure would not reach them.
    private async Task<Result<List<ArticleReadCount>>> DescribeAsync(
        IEnumerable<(string Id, long Reads)> ranked,
        int limit,
        string? sections,
        CancellationToken cancellation
    )
    {
        var candidates = ranked.Take(MaxCandidates).ToList();
        var found = new List<ArticleReadCount>();
        // Most lists are full after the first batch.
        foreach (var batch in candidates.Chunk(Math.Max(1, limit * 2)).TakeWhile(_ => found.Count < limit))
        {
            var page = await ListAsync([.. batch.Select(article => article.Id)], cancellation);
            if (!page.Ok && sections is not null)
                return StorageClient.Unreachable;
            if (!page.Ok)
                return candidates
                    .Take(limit)
                    .Select(one => new ArticleReadCount(one.Id, one.Reads, null, null))
                    .ToList();
            var listed = page.Value.Articles.ToDictionary(article => article.Id);
            foreach (var (id, count) in batch)
                if (listed.TryGetValue(id, out var article) && IsReached(article))
                    found.Add(new(id, count, article.Headline, article.Path) { IsRetracted = article.IsRetracted });
        }
        return found.Take(limit).ToList();

        bool IsReached(ListedArticle article) => SectionLimit.Includes(sections, SectionLimit.ToPath(article.Section));
    }

    private async Task<Result<ArticleListPage>> ListAsync(List<string> ids, CancellationToken cancellation)
    {
        try
        {
            return await storage.ListAsync(ids, cancellation).CatchOutageAsync().WaitAsync(HeadlineLimit, cancellation);
        }
        catch (TimeoutException)
        {
            return StorageClient.Unreachable;
        }
    }

    private static int? ReadNumber(HttpRequest request, string name, int fallback) =>
        (string?)request.Query[name] is not { } text ? fallback
        : int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number
        : null;
}
