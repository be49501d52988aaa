using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Pages;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Sources.Agencies;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Text;
using Broadsheet.Text.Html;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>
/// Finds the feeds of a site: the address itself if it is a feed, or those that its page names, or those at the usual
/// addresses.
/// </summary>
internal sealed class Discovery(
    Fetcher fetcher,
    ReadingQueue queue,
    IOptions<IngestionOptions> options,
    TimeProvider time
)
{
    private const int MaxFeeds = 5;
    private const int MaxHeadlines = 5;

    private static readonly string[] CommonPaths =
    [
        "/feed",
        "/rss.xml",
        "/feed.xml",
        "/atom.xml",
        "/rss",
        "/index.xml",
        "/feed.json",
        "/feeds/posts/default",
    ];

    /// <summary>The feeds at an address, the most likely one first. If there is none, the reason.</summary>
    public async Task<Result<IReadOnlyList<FeedCandidate>>> FindAsync(
        string? text,
        Credentials? credentials,
        CancellationToken cancellation
    )
    {
        if (ParseAddress(text) is not { } address)
            return new Problem("address: give the http or https URL of a site or of its feed.")
                .WithCode("url")
                .At("address");
        // AP needs a key, which the operators' page asks for next. A queue would hide its entries from the first poll.
        if (AgencyAddress.IsAp(address) || AgencyAddress.IsWireQ(address))
            return Result.Success<IReadOnlyList<FeedCandidate>>([
                DescribeAgency(address, AgencyAddress.IsAp(address) ? AgencyPage.Ap : AgencyPage.Dpa, 0),
            ]);
        if (credentials?.FindProblem() is { } invalid)
            return invalid;
        var profile = fetcher.FeedProfile with
        {
            Accept = "text/html, application/atom+xml, application/rss+xml, application/feed+json, */*;q=0.5",
        };
        var fetched = await FeedFetcher.GetAsync(fetcher, address, profile, new(), cancellation);
        // The credentials are for a feed, and this may be a page. So they are sent only on demand.
        if (fetched.Problem is { RemoteStatus: 401 or 403 } && credentials is not null)
        {
            profile = profile with { Credentials = new(address, credentials) };
            fetched = await FeedFetcher.GetAsync(fetcher, address, profile, new(), cancellation);
        }
        if (!fetched.Ok)
            return fetched.Problem;
        var response = fetched.Value;
        if (await ReadFeedsAsync(response, cancellation) is { } itself)
            return Result.Success<IReadOnlyList<FeedCandidate>>([itself]);

        var page = await queue.RunAsync(
            response.Address.Host,
            options.Value.ReadingBudget,
            () => Result.Success(FindLinkedFeeds(response)),
            cancellation
        );
        if (!page.Result.Ok)
            return page.Result.Problem;
        var named = page.Result.Value;
        var found = await ReadFeedsAsync(named, cancellation);
        if (found.Count == 0)
            found = await ReadFeedsAsync(
                CommonPaths.Select(place => new Uri(response.Address, place)).Except(named),
                cancellation,
                most: 1
            );
        return found.Count > 0
            ? Result.Success<IReadOnlyList<FeedCandidate>>([.. found.OrderBy(feed => IsCommentFeed(feed.Title))])
            : new Problem(
                $"No feed was found at {response.Address.Host}: its page links to no readable feed, and there is none at {string.Join(", ", CommonPaths[..4])} or similar paths. Give the URL of the feed itself."
            )
                .WithCode("source.noFeed", ("host", response.Address.Host))
                .At("address");
    }

    /// <summary>
    /// Completes an address that somebody typed. Without a scheme, it gets https. Browsers and old lists write
    /// <c>feed:</c> before the address, or instead of <c>http:</c>.
    /// </summary>
    public static Uri? ParseAddress(string? text)
    {
        var address = text?.Trim() ?? "";
        if (address.StartsWith("feed:", StringComparison.OrdinalIgnoreCase))
            address = address[5..].StartsWith("//", StringComparison.Ordinal) ? "http:" + address[5..] : address[5..];
        return WebAddress.Resolve(address)
            ?? (
                address.Length > 3
                && !address.Contains("://", StringComparison.Ordinal)
                && address.Split('/')[0].Contains('.')
                    ? WebAddress.Resolve("https://" + address)
                    : null
            );
    }

    /// <summary>
    /// The feeds that a page names, in its order. Those of the header <c>Link</c> come first: they are links of the
    /// page too (RFC 8288 section 3).
    /// </summary>
    internal static IReadOnlyList<Uri> FindLinkedFeeds(FetchResponse page)
    {
        var headers = page.Headers?.TryGetValues("Link", out var values) == true ? values : [];
        var named = headers
            .SelectMany(LinkHeader.Parse)
            .Where(link =>
                link.Relations.Contains("alternate", StringComparer.OrdinalIgnoreCase) && IsFeedType(link.Type)
            )
            .Select(link => WebAddress.Resolve(link.Target, page.Address))
            .OfType<Uri>()
            .Take(MaxFeeds)
            .ToList();
        var parsed = HtmlCleaner.Parse(PageDecoder.Decode(page.Content, page.ContentType));
        if (!parsed.Ok)
            return named;
        var place = WebAddress.Resolve(parsed.Value.QuerySelector("base[href]")?.GetAttribute("href"), page.Address)
            ?? page.Address;
        var links = parsed
            .Value.QuerySelectorAll("link[rel~='alternate'][href], a[rel~='alternate'][href]")
            .Where(link => IsFeedType(link.GetAttribute("type")));
        var anchors = parsed.Value.QuerySelectorAll("a[href]").Where(link => LooksLikeFeed(link.GetAttribute("href")!));
        return
        [
            .. named
                .Concat(
                    links
                        .Concat(anchors)
                        .Select(link => WebAddress.Resolve(link.GetAttribute("href"), place))
                        .OfType<Uri>()
                )
                .Distinct()
                .Take(MaxFeeds),
        ];
    }

    // A parameter such as a charset does not change what a type is (MIME Sniffing, "essence").
    private static bool IsFeedType(string? type) =>
        type?.Split(';')[0].Trim().ToLowerInvariant()
            is "application/rss+xml"
                or "application/atom+xml"
                or "application/feed+json"
                or "application/rdf+xml"
                or "application/json"
                or "application/rss"
                or "application/atom"
                or "application/x-rss+xml"
                or "text/rss+xml"
                or "text/rss"
                or "text/atom+xml"
                or "text/xml"
                or "application/xml";

    private static bool LooksLikeFeed(string address)
    {
        var path = address.Split('?', '#')[0].TrimEnd('/').ToLowerInvariant();
        return path.EndsWith("/rss", StringComparison.Ordinal)
            || path.EndsWith("/feed", StringComparison.Ordinal)
            || path.EndsWith("/atom", StringComparison.Ordinal)
            || path.EndsWith(".rss", StringComparison.Ordinal)
            || path.EndsWith(".atom", StringComparison.Ordinal)
            || path.EndsWith("rss.xml", StringComparison.Ordinal)
            || path.EndsWith("atom.xml", StringComparison.Ordinal)
            || path.EndsWith("feed.xml", StringComparison.Ordinal)
            || path.EndsWith("feed.json", StringComparison.Ordinal);
    }

    // Feeds of readers' comments are not news.
    private static bool IsCommentFeed(string? title) =>
        title?.Contains("comment", StringComparison.OrdinalIgnoreCase) == true;

    private async Task<List<FeedCandidate>> ReadFeedsAsync(
        IEnumerable<Uri> addresses,
        CancellationToken cancellation,
        int most = MaxFeeds
    )
    {
        using var limit = new CancellationTokenSource(options.Value.Fetch.TimeLimit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellation);
        var found = new List<FeedCandidate>();
        try
        {
            foreach (var address in addresses)
                if (
                    found.Count < most
                    && await fetcher.GetAsync(address, null, null, either.Token) is { Ok: true, Value: var response }
                    && await ReadFeedsAsync(response, either.Token) is { } feed
                )
                    found.Add(feed);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            // The time is over. Returns the feeds that were found so far.
        }
        return found;
    }

    private async Task<FeedCandidate?> ReadFeedsAsync(FetchResponse response, CancellationToken cancellation) =>
        (
            await queue.RunAsync(
                response.Address.Host,
                options.Value.FeedBudget,
                () => FeedReading.Read(response.Address, response),
                cancellation
            )
        )
            .Result
            .Value switch
        {
            { Page: { } page } => DescribeAgency(response.Address, page.Format, page.Items.Count),
            { Feed: { } feed } => new FeedCandidate(
                response.Address.AbsoluteUri,
                feed.Title ?? response.Address.Host,
                feed.Format,
                LanguageTags.ToCanonical(feed.Language),
                feed.Items.Count,
                [.. feed.Items.Select(item => item.Headline).OfType<string>().Take(MaxHeadlines)]
            ),
            _ => null,
        };

    private static FeedCandidate DescribeAgency(Uri address, string format, int items) =>
        new(address.AbsoluteUri, format == AgencyPage.Ap ? "AP" : "dpa", format, null, items, []);
}
