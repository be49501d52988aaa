using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Text;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Sources.Agencies;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Takes in one response of AP or dpa, item by item. An entry is deleted from dpa's queue, and AP's next page is
/// stored, only after the items are accepted, stored for a retry or reported. So a crash only repeats work.
/// </summary>
internal sealed class AgencyPoll(
    FeedSource source,
    AgencyPage page,
    FetchResponse response,
    SourceReadBudget reading,
    Fetcher fetcher,
    FeedIngestor ingestor,
    ISourceStore sources,
    TimeProvider time
)
{
    /// <summary>Default polling interval of a stream, and the first pause after a failure.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private const int MaxFailedDownloads = 3;
    private const int MaxRetries = 200;
    private const int MaxRetryCharacters = 4_000_000;
    private const int MaxDownloadedKeys = 300;
    private const int MaxReasons = 50;

    // A poll must end before another process may claim the source, and before dpa's receipts expire.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan OutageRetryTime = TimeSpan.FromDays(1);
    private static readonly TimeSpan RefusalRetryTime = TimeSpan.FromHours(1);

    // A queue without the header Retry-After is read at the pace that dpa usually asks for.
    private static readonly TimeSpan QueuePause = TimeSpan.FromSeconds(10);

    private readonly AgencyState before = source.State.Agency ?? new();
    private readonly DateTimeOffset start = time.Now();
    private readonly List<AgencyRetry> retries = [];
    private readonly List<string> downloaded = [];
    private readonly List<string> dropped = [];
    private readonly HashSet<string> tried = [];
    private FeedIngestResult total = new();
    private int failedDownloads;
    private int deleted;

    // The pause that the agency needs after a refusal. No further request is sent in this poll.
    private TimeSpan? pause;

    private enum Outcome
    {
        Accepted,
        Rejected,
        Postponed,
    }

    private bool IsOverTime => time.Now() - start > TimeLimit;

    /// <summary>Accepts the items of the page, and those that earlier polls have left.</summary>
    public async Task<AgencyPollResult> RunAsync(CancellationToken cancellation)
    {
        // A stream's media can only be downloaded with the key, so readers could not see them.
        var items = page.Items.Where(item => !item.IsMedia || page.Next is null).ToList();
        if (items.Count < page.Items.Count)
            dropped.Add($"Items that are not text are not taken from AP: {page.Items.Count - items.Count} left out.");
        var stored = page.Format == AgencyPage.Ap ? ReadRetries() : [];
        var listed = items.Select(item => item.Id).ToHashSet();
        var stories = stored.Concat(items).GroupBy(item => item.Id ?? item.Key);
        foreach (var story in stories.OrderBy(story => !listed.Contains(story.First().Id)))
            await TakeStoryAsync([.. story], cancellation);

        var (kept, isFull) = LimitRetries();
        var current = AgencyState.FindNext(source);
        var next = isFull || page.Next is null && page.Format == AgencyPage.Ap ? current : page.Next;
        if (isFull)
            dropped.Insert(0, "Too many texts wait for their download. Newer items are read once there are fewer.");
        if (page.Format == AgencyPage.Ap && next is not null && !WebAddress.IsSameOrigin(new(source.Address), next))
        {
            dropped.Insert(0, $"The next page is on another server, {next.Authority}, so it is not requested.");
            next = current;
        }
        var header = response.Headers?.RetryAfter;
        var asked = new[] { pause, header?.Delta ?? header?.Date - time.GetUtcNow() }.Max();
        return new AgencyPollResult(
            total with
            {
                Items = page.Items.Count,
                IsComplete = retries is [],
                Overrun = reading.Overrun,
                Dropped = [.. dropped.Take(MaxReasons)],
            },
            new AgencyState
            {
                Address = source.Address,
                Next = next?.AbsoluteUri,
                Retries = kept,
                Downloaded = [.. downloaded.Union(before.Downloaded).Take(MaxDownloadedKeys)],
            },
            GetWait(isStream: next is not null || isFull, hasAdvanced: next != current, asked),
            asked
        );
    }

    private List<AgencyItem> ReadRetries() =>
        [
            .. before
                .Retries.Select(retry => retry.Json)
                .OfType<string>()
                .Select(json =>
                {
                    using var document = AgencyJson.Parse(json);
                    return AgencyItem.FromAp(document.RootElement);
                }),
        ];

    // Only the newest readable version is taken, so that a story is not published just before its kill.
    private async Task TakeStoryAsync(List<AgencyItem> versions, CancellationToken cancellation)
    {
        var hasTimes = versions.TrueForAll(version => version.Time is not null);
        var newestFirst = versions.OrderBy(version => hasTimes ? version.Time : null).Reverse().ToList();
        // A kill acts even if a version follows it, because that version may wait for its text or for review.
        if (newestFirst.FindIndex(version => version.IsOrder) is > 0 and var order)
            await TakeAsync(newestFirst[order], cancellation);
        var outcome = Outcome.Rejected;
        foreach (var version in newestFirst)
        {
            if (outcome == Outcome.Rejected)
                outcome = await TakeAsync(version, cancellation);
            if (outcome != Outcome.Postponed && version.Receipt is not null)
                await DeleteAsync(version, cancellation);
        }
    }

    private async Task<Outcome> TakeAsync(AgencyItem item, CancellationToken cancellation)
    {
        if (item.Id is null)
            return await RejectAsync(item, "It has no id, so no correction or kill could find it.", cancellation);
        if (item.IsPriced)
            return await RejectAsync(item, "AP charges for its text, so it was not downloaded.", cancellation);
        if (item.TextAddress is not null && before.Downloaded.Contains(item.Key))
            return Outcome.Accepted;
        var mayDownload = pause is null && failedDownloads < MaxFailedDownloads && !IsOverTime;
        if (reading.IsUsedUp || item.TextAddress is not null && !mayDownload)
            return Postpone(item, FindFirstFailure(item), "It is left for the next poll.");
        tried.Add(item.Key);
        var text = item.TextAddress is null ? default : await DownloadAsync(item.TextAddress, cancellation);
        if (text.Problem is { } failure)
        {
            failedDownloads++;
            if (failure.RemoteStatus == StatusCodes.Status429TooManyRequests || failure.RetryAfter is not null)
                pause = failure.RetryAfter ?? Interval;
            var isRefusal = failure.RemoteStatus is >= 400 and < 500 and not (401 or 408 or 429);
            var reason = $"Its text could not be downloaded: {failure.Detail}";
            return await RetryAsync(item, reason, isRefusal ? RefusalRetryTime : OutageRetryTime, cancellation);
        }
        Result<FeedIngestResult> result;
        try
        {
            result = await IngestAsync(item.ToDocument(text.Value), cancellation);
        }
        catch (DiskFullException)
        {
            // The kills behind it must still act, but further texts would only use up the quota.
            failedDownloads = MaxFailedDownloads;
            return Postpone(item, FindFirstFailure(item), "It waits for disk space.");
        }
        if (result.Problem is { IsOverBudget: false } problem)
            return await RejectAsync(item, item.Defect ?? problem.Detail, cancellation);
        if (result.Value is not { } ingested || ingested is { IsComplete: false, Accepted: 0 })
            return await RetryAsync(item, "Reading it took too long.", RefusalRetryTime, cancellation);
        if (text.Ok)
            downloaded.Add(item.Key);
        dropped.AddRange(ingested.Dropped);
        total = new FeedIngestResult
        {
            Accepted = total.Accepted + ingested.Accepted,
            Review = total.Review + ingested.Review,
            NewItems = total.NewItems + ingested.NewItems,
            Dates = [.. total.Dates, .. ingested.Dates],
            KnownItems = ingested.KnownItems ?? total.KnownItems,
            Latest = [.. ingested.Latest, .. total.Latest],
        };
        return Outcome.Accepted;
    }

    private async Task<Result<FeedIngestResult>> IngestAsync(byte[] document, CancellationToken cancellation)
    {
        // Relative links are completed with this URL and shown to readers. The path or query may be a secret.
        var address = new Uri(response.Address, page.Format == AgencyPage.Dpa ? "/" : "./");
        var feed = await reading.ReadItemAsync(
            () => AgencyDocument.ReadFeedOrAgency(document, "application/json; charset=utf-8", address),
            cancellation
        );
        var state = source.State with { KnownItems = total.KnownItems ?? source.State.KnownItems };
        var sender = source with { FullContent = false, State = state };
        return feed.Ok ? await ingestor.IngestAsync(sender, feed.Value, address, reading, cancellation) : feed.Problem;
    }

    private async Task<Result<string>> DownloadAsync(string link, CancellationToken cancellation)
    {
        if (WebAddress.Resolve(link, response.Address) is not { } address)
            return new Problem("its link is not an http or https URL.");
        var profile = new FetchProfile("text", fetcher.FeedProfile.MaxBytes, "application/xml, text/xml, */*;q=0.5")
        {
            Credentials = source.CredentialsForOrigin()?.AsApiKey(),
        };
        return (await fetcher.GetAsync(address, profile, cancellation)).Then<string>(fetched =>
            DocumentDecoder.Decode(fetched.Content, fetched.ContentType) is var text
            && text.Contains("</nitf>", StringComparison.Ordinal)
                ? text
                : new Problem("the response is not a whole NITF document.")
        );
    }

    // An entry that is not deleted comes again later, and is then recognised as unchanged.
    private async Task DeleteAsync(AgencyItem item, CancellationToken cancellation)
    {
        if (pause is not null || IsOverTime)
            return;
        var profile = new FetchProfile("queue", 0, null)
        {
            Credentials = source.CredentialsForOrigin(),
            HasSecretAddress = true,
        };
        var problem = AgencyAddress.GetEntryAddress(response.Address, item.Receipt!) is { } address
            ? (await fetcher.DeleteAsync(address, profile, cancellation)).Problem
            : new Problem("Its receipt is not valid.");
        // 410 means that the receipt has expired or was used.
        if (problem is null or { RemoteStatus: StatusCodes.Status410Gone })
        {
            deleted++;
            return;
        }
        dropped.Add($"{item.Label} could not be deleted from the queue: {problem.Detail}");
        if (problem is { IsUnreachable: true } or { RemoteStatus: 429 } or { RetryAfter: not null })
            pause = problem.RetryAfter ?? Interval;
    }

    private async Task<Outcome> RetryAsync(
        AgencyItem item,
        string reason,
        TimeSpan retryTime,
        CancellationToken cancellation
    ) =>
        (FindFirstFailure(item) ?? start) is var since && start - since < retryTime
            ? Postpone(item, since, $"It is tried again. {reason}")
            : await RejectAsync(
                item,
                $"It was given up after {(int)(start - since).TotalHours} h. {reason}",
                cancellation
            );

    private DateTimeOffset? FindFirstFailure(AgencyItem item) =>
        before.Retries.FirstOrDefault(retry => retry.Key == item.Key)?.FailedAt;

    private Outcome Postpone(AgencyItem item, DateTimeOffset? failedAt, string reason)
    {
        dropped.Add($"{item.Label}: {reason}");
        var json = page.Format == AgencyPage.Ap ? item.Json : null;
        retries.Add(
            new AgencyRetry
            {
                Key = item.Key,
                Json = json,
                FailedAt = failedAt,
            }
        );
        return Outcome.Postponed;
    }

    // The next poll replaces the list of dropped items, so a note keeps the report.
    private async Task<Outcome> RejectAsync(AgencyItem item, string reason, CancellationToken cancellation)
    {
        var text = $"{item.Label}: {PlainText.Truncate(reason, 500)}";
        dropped.Add(text);
        await sources.AddNoteAsync(
            new SourceNote(source.Id, "rejected " + item.Key, SourceNoteKind.Rejected, text, time.Now()),
            cancellation
        );
        return Outcome.Rejected;
    }

    // Those that do not fit are all on this page, which is then requested again.
    private (List<AgencyRetry> Kept, bool IsFull) LimitRetries()
    {
        if (page.Format == AgencyPage.Dpa)
        {
            // A queue hides an entry for a while, so its first failure must outlast polls that do not list it.
            var listed = page.Items.Select(item => item.Key).ToHashSet();
            var hidden = before.Retries.Where(retry => !listed.Contains(retry.Key));
            return ([.. retries.Concat(hidden).Where(retry => retry.FailedAt is not null).Take(MaxRetries)], false);
        }
        var old = before.Retries.Select(retry => retry.Key).ToHashSet();
        var characters = 0;
        var kept = retries
            .OrderBy(retry => !old.Contains(retry.Key))
            .TakeWhile((retry, index) => (characters += retry.Json!.Length) <= MaxRetryCharacters && index < MaxRetries)
            // Texts that keep failing must not use up the attempts of the others.
            .OrderBy(retry => tried.Contains(retry.Key))
            .ToList();
        return (kept, kept.Count < retries.Count);
    }

    private TimeSpan? GetWait(bool isStream, bool hasAdvanced, TimeSpan? asked) =>
        !isStream ? null
        : deleted > 0 ? asked ?? QueuePause
        // AP asks for the next page to be requested at once.
        : page is { Format: AgencyPage.Ap, Items.Count: > 0 } && hasAdvanced ? TimeSpan.Zero
        : source.PollEvery ?? asked ?? Interval;
}
