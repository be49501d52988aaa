using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Pages;
using Broadsheet.Hosting.Backup;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Text;
using Broadsheet.Text.Html;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>Accepts the new and changed items of a source, from a poll or from its hub.</summary>
internal sealed class FeedIngestor(
    ArticleIntake intake,
    DeliveryNotices deliveries,
    ISourceStore sources,
    Fetcher fetcher,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int MaxReasons = 50;
    private const int MaxLatest = 10;

    // Limits the length of a poll. The next one reads the rest.
    private const int MaxPages = 20;

    // Characters of all articles of a poll, as many as 400 ordinary ones have. A source with a thousand long articles
    // would otherwise keep all services busy for a minute.
    private const int MaxText = 2_000_000;

    // Most pages of one article that are read.
    private const int MaxPagesOfArticle = 10;

    /// <summary>Accepts new and changed items. Returns a problem if none can be read.</summary>
    public async Task<Result<FeedIngestResult>> IngestAsync(
        FeedSource source,
        ParsedFeed feed,
        Uri address,
        SourceReadBudget reading,
        CancellationToken cancellation
    )
    {
        var now = time.Now();
        var defaults = new SourceDefaults
        {
            Key = source.Id,
            Name = source.Name,
            Language = source.Language ?? feed.Language,
            Section = source.Section,
            NameSection = language => DefaultSection.GetName(site.Value, language),
            Rights = source.Rights,
            Address = address,
            Forgiving = true,
        };
        var dropped = feed.Dropped.ToList();
        var found = await ReadItemsAsync(source, feed, defaults, dropped, reading, now, cancellation);
        if (dropped.Count > 0 && found.Count == 0)
            return new Problem($"None of its {dropped.Count} items can be taken in. The first: {dropped[0]}")
            {
                IsOverBudget = reading.Overrun is not null,
            };

        var (identified, known) = ItemMatcher.Identify(found, source.State.KnownItems);
        var newest = KeepNewestVersions(identified, dropped);
        var (changed, fresh) = await FindChangesAsync(source, newest, identified, cancellation);
        // On a full disk the backlog does not shrink, and must not hide a kill.
        var killsFirst = changed.OrderBy(item => item.Incoming.Article.Status != ArticleStatus.Withdrawn);
        var due = TakeForOnePoll([.. killsFirst], source.FullContent);
        if (due.Count < changed.Count)
            dropped.Add($"{changed.Count - due.Count} more items are left for the next polls, because they are many.");
        IReadOnlyList<PendingArticle> incoming = source.FullContent
            ? await AddFullTextsAsync(due, source, defaults, dropped, reading, cancellation)
            : [.. due.Select(item => item.Incoming)];
        var reviews = await intake.AcceptAsync(incoming, cancellation);
        var notices = await deliveries.CheckOrdersAsync([.. incoming.Select(item => item.Article)], cancellation);
        foreach (var item in reviews.Values.Take(MaxLatest))
            notices[item.Id] =
                $"“{PlainText.Truncate(item.Pending!.Article.Headline, 80)}”: {ReviewReport.Describe(item)}";
        foreach (var (id, text) in notices)
            await sources.AddNoteAsync(
                new(source.Id, $"order {id} {now:u}", SourceNoteKind.Order, text, now),
                cancellation
            );
        return new FeedIngestResult
        {
            Items = feed.Items.Count,
            Accepted = incoming.Count,
            Review = reviews.Count,
            NewItems = Math.Min(fresh, incoming.Count),
            IsComplete = due.Count == changed.Count && reading.Overrun is null,
            Overrun = reading.Overrun,
            Dates = [.. identified.Where(item => !item.HasAssumedTimes).Select(item => item.Article.FirstPublished)],
            Dropped = LimitReasons(dropped),
            KnownItems = known,
            Latest =
            [
                .. incoming
                    .Where(accepted => !reviews.ContainsKey(accepted.Article.Id))
                    .Take(MaxLatest)
                    .Select(accepted => new RecentArticle(accepted.Article.Id, accepted.Article.Headline, now)),
            ],
        };
    }

    // The items that differ from what was accepted before, and the number of those that are new.
    private async Task<(List<PendingItem> Changed, int New)> FindChangesAsync(
        FeedSource source,
        List<FeedItem> items,
        IReadOnlyList<FeedItem> allVersions,
        CancellationToken cancellation
    )
    {
        var (changed, fresh) = (new List<PendingItem>(), 0);
        var versions = allVersions.Reverse().ToLookup(version => version.Article.Id);
        foreach (var item in items)
        {
            // Matching may have given the article the id of an earlier item.
            var pending = item.Pending! with
            {
                Article = item.Article,
                Fingerprint = Fingerprint.Compute(item.Article, item.HasAssumedTimes, source.Priority),
                Rank = GetRank(source, item.Article, item.Draft),
            };
            var isRepeat = await intake.IsRepeatAsync(pending, cancellation);
            if (isRepeat == true)
                continue;
            fresh += isRepeat is null ? 1 : 0;
            var older = versions[item.Article.Id]
                .Where(version => version != item)
                .Select(version => version.Pending! with { Article = version.Article });
            changed.Add(new PendingItem(EarlierHold.KeepAll([.. older, pending], time.Now())[^1], item));
        }
        return (changed, fresh);
    }

    private async Task<List<FeedItem>> ReadItemsAsync(
        FeedSource source,
        ParsedFeed feed,
        SourceDefaults defaults,
        List<string> dropped,
        SourceReadBudget reading,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var found = new List<FeedItem>();
        var knownByDate = source.State.KnownItems.ToLookup(known => known.Date);
        foreach (var (read, item) in feed.Items.Index())
        {
            if (reading.IsUsedUp)
            {
                dropped.Add($"{feed.Items.Count - read} items were not read: {reading.Overrun!.Detail}");
                break;
            }
            var dated = FutureDateRule.Apply(ItemMatcher.KeepKnownDates(item, knownByDate), now);
            var draft = WithBelievableDates(dated, now);
            if (SectionRule.FindSection(source.SectionRules, item, defaults.Address!) is { } section)
                draft = draft with { Section = section };
            // A withdrawal needs none.
            var hasTitle = draft.Headline is not null || draft.Status == ArticleStatus.Withdrawn;
            if (!hasTitle && source.FullContent)
                draft = draft with { Headline = draft.Address };
            var normalised =
                hasTitle || source.FullContent
                    ? await reading.ReadItemAsync(() => Decide(draft, source, defaults, now), cancellation)
                    : new Problem(
                        "It has a link and nothing else. Switch on “full content” (fullContent) for this source, "
                            + "so that its page is read."
                    );
            if (normalised.Ok)
            {
                found.Add(
                    new FeedItem(draft, normalised.Value.Article, normalised.Value.IsUndated, hasTitle)
                    {
                        Pending = normalised.Value,
                    }
                );
                if (ArticleNormalizer.DescribeExcessMedia(draft) is { } excess)
                    dropped.Add(excess);
            }
            else
                dropped.Add($"{Quote(draft)}: {normalised.Problem.Detail}");
        }
        return found;
    }

    private Result<PendingArticle> Decide(
        ArticleDraft draft,
        FeedSource source,
        SourceDefaults defaults,
        DateTimeOffset now
    ) =>
        PendingArticleFactory.Create(
            PublicationPolicy.Decide(
                draft with
                {
                    IsScheduledByDate = false,
                },
                new(source.Policy, source.Profile),
                site.Value.TimeZone,
                now,
                defaults.Address
            ),
            defaults,
            now
        );

    private static List<PendingItem> TakeForOnePoll(List<PendingItem> items, bool fetchesPages)
    {
        if (fetchesPages)
            return [.. items.Take(MaxPages)];
        var text = 0;
        // The first one is taken however long it is.
        return
        [
            .. items.TakeWhile((item, index) => (text += item.Incoming.Article.Body.Length) <= MaxText || index == 0),
        ];
    }

    // A feed may have dates in the future, by mistake or to stay on top of all lists. Programs write the start of Unix
    // time if they have no date. Such items get the time of their arrival.
    private static ArticleDraft WithBelievableDates(ArticleDraft draft, DateTimeOffset now)
    {
        return draft with { FirstPublished = Believe(draft.FirstPublished), Updated = Believe(draft.Updated) };

        DateTimeOffset? Believe(DateTimeOffset? date) =>
            date > now || date == DateTimeOffset.UnixEpoch || date?.DateTime == DateTime.UnixEpoch ? null : date;
    }

    // If a document has an item several times, the newest version counts. Of equally old ones it is the first, because
    // feeds begin with the newest, unless one is an order.
    private static List<FeedItem> KeepNewestVersions(IReadOnlyList<FeedItem> items, List<string> dropped)
    {
        var kept = new List<FeedItem>();
        foreach (var versions in items.GroupBy(item => item.Article.Id))
        {
            var newest = versions.MaxBy(item => AgencyOrder.GetPrecedence(item.Article))!;
            kept.Add(newest);
            dropped.AddRange(
                versions
                    .Where(item => item != newest && newest.Article.Status != ArticleStatus.Withdrawn)
                    .Select(item =>
                        item.Article.Headline == newest.Article.Headline
                            ? $"{Quote(item.Draft)} is in the feed more than once; it is published once."
                            : $"{Quote(item.Draft)} is an older version of {Quote(newest.Draft)}, "
                                + "which is in the feed too."
                    )
            );
        }
        return kept;
    }

    private static string Quote(ArticleDraft draft) =>
        $"“{PlainText.Truncate(draft.Headline ?? draft.Address ?? draft.Guid ?? "an item without a title", 200)}”";

    private static IReadOnlyList<string> LimitReasons(List<string> dropped) =>
        dropped.Count <= MaxReasons
            ? dropped
            : [.. dropped.Take(MaxReasons - 1), $"{dropped.Count - MaxReasons + 1} more were left out."];

    /// <summary>The state of a source after it has sent articles.</summary>
    public static SourceState UpdateState(SourceState state, FeedIngestResult ingested, DateTimeOffset now) =>
        state with
        {
            LastError = null,
            Failures = 0,
            GivenUp = null,
            LastSuccess = now,
            Accepted = state.Accepted + ingested.Accepted,
            Dropped = ingested.Dropped,
            KnownItems = ingested.KnownItems ?? state.KnownItems,
            ItemsPerDay = Schedule.EstimateItemsPerDay(
                state.ItemsPerDay,
                now - state.LastSuccess,
                ingested.NewItems,
                ingested.Dates,
                now
            ),
            Latest = [.. ingested.Latest.Concat(state.Latest).DistinctBy(article => article.Id).Take(MaxLatest)],
        };

    /// <summary>The rank of an item among other sources' copies of it.</summary>
    internal static CopyRank GetRank(FeedSource source, Article article, ArticleDraft draft)
    {
        // Uses the address that an operator entered. The feed's server could choose any other one by a redirect.
        var feed = new Uri(source.Address);
        return new CopyRank
        {
            Priority = source.Priority,
            Host = WebAddress.GetCanonicalHost(feed),
            OwnNames = ArticleIdentity.GetOwnNames(draft.Guid, WebAddress.Resolve(article.Source.Address), feed),
        };
    }

    private async Task<IReadOnlyList<PendingArticle>> AddFullTextsAsync(
        IReadOnlyList<PendingItem> items,
        FeedSource source,
        SourceDefaults defaults,
        List<string> dropped,
        SourceReadBudget reading,
        CancellationToken cancellation
    )
    {
        var complete = new List<PendingArticle>();
        foreach (var (incoming, item) in items)
        {
            if (incoming.Article.Status == ArticleStatus.Withdrawn)
            {
                complete.Add(incoming);
                continue;
            }
            var page = await FetchPageAsync(item, source, reading, cancellation);
            var article = page.Ok
                ? await reading.ReadItemAsync(() => Decide(page.Value, source, defaults, time.Now()), cancellation)
                : page.Problem;
            if (article.Ok)
                // The fingerprint stays that of the feed's own text, so that a page is fetched once for each change of
                // the feed.
                complete.Add(
                    incoming with
                    {
                        Article = article.Value.Article with
                        {
                            Id = incoming.Article.Id,
                            Names = incoming.Article.Names,
                            Embargo = new[] { incoming.Article.Embargo, article.Value.Article.Embargo }.Max(),
                        },
                        Doubts = [.. incoming.Doubts.Union(article.Value.Doubts)],
                        SuggestedTime = incoming.SuggestedTime ?? article.Value.SuggestedTime,
                        Changes = [.. incoming.Changes.Union(article.Value.Changes)],
                    }
                );
            else if (item.HasTitle)
            {
                dropped.Add($"{Quote(item.Draft)} has the feed's text only: {article.Problem.Detail}");
                complete.Add(incoming);
            }
            else
                dropped.Add($"{Quote(item.Draft)} has no title, and its page gives none: {article.Problem.Detail}");
        }
        return complete;
    }

    private async Task<Result<ArticleDraft>> FetchPageAsync(
        FeedItem item,
        FeedSource source,
        SourceReadBudget reading,
        CancellationToken cancellation
    )
    {
        if (item.Article.Source.Address is not { } link)
            return new Problem("it has no URL.");
        var first = await FetchPageAsync(new Uri(link), source, reading, cancellation);
        if (first.Ok)
            first = await reading.ReadItemAsync(
                () =>
                    first.Value.Doubts is [var doubt, ..] ? new Problem(doubt)
                    : PageRelevance.Matches(item.Draft, first.Value) ? first
                    : new Problem("its URL returns another page, perhaps a consent or sign-in page."),
                cancellation
            );
        if (!first.Ok)
            return first;
        var (whole, last) = (first.Value, first.Value);
        for (var number = 2; last.NextPage is { } next && next.Number == number; number++)
        {
            // A site that ignores the number answers with the first page again.
            if (
                number > MaxPagesOfArticle
                || await FetchPageAsync(next.Address, source, reading, cancellation)
                    is not { Ok: true, Value: var page }
                || page.Body is null
                || whole.Body?.Contains(page.Body, StringComparison.Ordinal) == true
            )
                break;
            (whole, last) = (whole with { Body = whole.Body + page.Body }, page);
        }
        return await reading.ReadItemAsync(() => Result.Success(AddPage(item, whole)), cancellation);
    }

    private async Task<Result<ArticleDraft>> FetchPageAsync(
        Uri address,
        FeedSource source,
        SourceReadBudget reading,
        CancellationToken cancellation
    )
    {
        var fetched = await fetcher.GetAsync(
            address,
            fetcher.PageProfile with
            {
                Credentials = source.CredentialsForOrigin(),
            },
            cancellation
        );
        return fetched is { Ok: true, Value: var response }
            ? await reading.ReadItemAsync(
                () => HtmlPageReader.Read(response.Content, response.ContentType, response.Address, time.GetUtcNow()),
                cancellation
            )
            : fetched.Problem!;
    }

    // The feed's values take precedence. The page adds the longer text and missing values.
    private static ArticleDraft AddPage(FeedItem item, ArticleDraft page)
    {
        var draft = item.Draft with
        {
            Headline = item.HasTitle ? item.Draft.Headline : page.Headline,
            Pictures = item.Draft.Pictures.Count > 0 ? item.Draft.Pictures : page.Pictures,
            Videos = item.Draft.Videos.Count > 0 ? item.Draft.Videos : page.Videos,
            Bylines = item.Draft.Bylines.Count > 0 ? item.Draft.Bylines : page.Bylines,
            FirstPublished = item.Draft.FirstPublished ?? item.Draft.Updated ?? page.FirstPublished,
        };
        var teaser = HtmlCleaner.ExtractText(item.Article.Body) ?? "";
        if ((HtmlCleaner.ExtractText(page.Body) ?? "").Length > teaser.Length)
            return draft with
            {
                Body = page.Body,
                Changes = [.. draft.Changes, .. page.Changes],
                BodyBase = page.BodyBase ?? WebAddress.Resolve(item.Article.Source.Address),
                Standfirst = draft.Standfirst ?? page.Standfirst ?? teaser,
            };
        return teaser.Length == 0 ? draft with { Standfirst = draft.Standfirst ?? page.Standfirst } : draft;
    }

    private sealed record PendingItem(PendingArticle Incoming, FeedItem Item);
}
