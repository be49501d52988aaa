using System.Collections.Concurrent;
using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Agency;
using Broadsheet.Hosting.Senders;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Sources.Agencies;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Site;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Polls one source: fetches it, accepts new items, and records the result. A failure is only recorded in the source's
/// state.
/// </summary>
internal sealed partial class FeedPoller(
    Fetcher fetcher,
    ISourceStore sources,
    FeedIngestor items,
    ReadingQueue queue,
    HostThrottle hosts,
    HubSubscriber subscriptions,
    IOptions<IngestionOptions> options,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<FeedPoller> logger,
    SendingHold? hold = null
)
{
    // Larger feeds are treated like those of slow hosts, of which only a few are fetched at a time. Reading a feed
    // takes ten times its size in memory.
    private const int LargeFeedBytes = 1024 * 1024;

    private const string DroppedCredentials =
        "Its user and password were given for the old server and were dropped. "
        + "Set them again if the new one asks for them.";

    /// <summary>Time that a permanent redirect must hold before the source is read from its new address.</summary>
    internal static readonly TimeSpan MoveDelay = TimeSpan.FromDays(7);

    private readonly ConcurrentDictionary<string, SemaphoreSlim> sourceLocks = new();
    private readonly FeedFetcher feeds = new(fetcher, sources, time);

    /// <summary>Polls the source now. If a poll is running, the next one follows it.</summary>
    public Task<PollResult> PollAsync(FeedSource source, CancellationToken cancellation) =>
        PollAsync(source, postpones: false, cancellation);

    /// <summary>
    /// Polls the source now. If its feed turns out to be large, its host counts as slow, and the source is polled
    /// later.
    /// </summary>
    public Task<PollResult> PollOrPostponeAsync(FeedSource source, CancellationToken cancellation) =>
        PollAsync(source, postpones: true, cancellation);

    private Task<PollResult> PollAsync(FeedSource source, bool postpones, CancellationToken cancellation) =>
        RunExclusiveAsync(
            source.Id,
            async () =>
            {
                // The source may have been changed, polled or removed meanwhile.
                return await sources.FindAsync(source.Id, cancellation) is { } current
                    ? await PollExclusiveAsync(current, postpones, cancellation)
                    : new PollResult { Error = "The source has been removed." };
            },
            cancellation
        );

    /// <summary>Reads a delivery of the source's hub.</summary>
    public Task<Result<FeedIngestResult>> ProcessDeliveryAsync(
        FeedSource source,
        byte[] content,
        string? contentType,
        CancellationToken cancellation
    ) =>
        RunExclusiveAsync(
            source.Id,
            async () =>
            {
                var address = new Uri(source.Address);
                if (source.State.GivenUp is not null && queue.IsSlow(source.Host ?? new Uri(source.Address).Host))
                    return new Problem(
                        "The source is paused, since reading what it brought took too long; resume it under /ops/sources."
                    );
                var reading = new SourceReadBudget(queue, source, options.Value, site.Value.TimeZone);
                var read = await reading.ReadFeedAsync(
                    () => AgencyDocument.ReadFeedOrAgency(content, contentType, address),
                    cancellation
                );
                var ingested = read.Ok
                    ? await items.IngestAsync(source, read.Value, address, reading, cancellation)
                    : read.Problem;
                if (await sources.FindAsync(source.Id, cancellation) is { } current)
                {
                    var state = ingested.Ok
                        ? FeedIngestor.UpdateState(current.State, ingested.Value, time.Now())
                        : current.State;
                    // Other failures are recorded by the next poll. One that took much time is recorded at once, so
                    // that the hub cannot repeat it.
                    if ((ingested.Ok ? ingested.Value.Overrun : ingested.Problem) is { IsOverBudget: true } overrun)
                        state = GetFailureState(
                            current with
                            {
                                State = state with { Failures = current.State.Failures },
                            },
                            overrun
                        );
                    await sources.SetStateAsync(source.Id, NewerFields.Keep(current.State, state), cancellation);
                }
                return ingested;
            },
            cancellation
        );

    private async Task<T> RunExclusiveAsync<T>(string id, Func<Task<T>> work, CancellationToken cancellation)
    {
        var turn = sourceLocks.GetOrAdd(id, _ => new SemaphoreSlim(1));
        await turn.WaitAsync(cancellation);
        try
        {
            return await work();
        }
        finally
        {
            turn.Release();
        }
    }

    private async Task<PollResult> PollExclusiveAsync(FeedSource source, bool postpones, CancellationToken cancellation)
    {
        if (hold is { IsOn: true } && SourceSenders.IsQueue(source))
        {
            var held = source.State with { NextPoll = time.Now() + AgencyPoll.Interval };
            await sources.SetStateAsync(source.Id, held, cancellation);
            return new PollResult { Error = SendingHold.Reason };
        }

        var host = source.Host ?? new Uri(source.Address).Host;
        var reading = new SourceReadBudget(queue, source, options.Value, site.Value.TimeZone);
        // A queue hides the entries of a response for some minutes, so that response must be read.
        var isStream = AgencyState.FindNext(source) is not null || AgencyAddress.IsWireQ(new Uri(source.Address));
        var most =
            postpones && !isStream && !queue.IsSlow(host)
                ? Math.Min(LargeFeedBytes, fetcher.FeedProfile.MaxBytes)
                : fetcher.FeedProfile.MaxBytes;
        var response = await feeds.FetchAsync(source, reading, most, cancellation);
        if (response.Problem is { IsTooLarge: true } large && most < fetcher.FeedProfile.MaxBytes)
        {
            queue.CountAsSlow(host);
            await sources.SetStateAsync(source.Id, source.State with { NextPoll = time.Now() }, cancellation);
            return new PollResult { Error = large.Detail };
        }
        var agency = response.Value is { Page: { } page, Fetched: var fetched }
            ? await new AgencyPoll(source, page, fetched, reading, fetcher, items, sources, time).RunAsync(cancellation)
            : null;
        var ingested =
            !response.Ok ? response.Problem
            : response.Value.Feed is { } feed
                ? await items.IngestAsync(source, feed, response.Value.BaseAddress, reading, cancellation)
            : agency?.Ingested ?? new FeedIngestResult();
        var state = ingested.Ok
            ? await GetSuccessStateAsync(source, response.Value!, ingested.Value, cancellation)
            : GetFailureState(source, ingested.Problem);
        state = agency?.ApplyTo(state, time.Now()) ?? state;
        // The readable items are accepted. The source is still polled less often, and paused in the end.
        if (ingested is { Ok: true, Value.Overrun: { } overrun })
            state = GetFailureState(source with { State = state with { Failures = source.State.Failures } }, overrun);
        await sources.SetStateAsync(source.Id, NewerFields.Keep(source.State, state), cancellation);
        if ((ingested.Ok ? ingested.Value.Overrun : ingested.Problem) is { } problem)
            SourceMetrics.CountFailure(problem);
        else
            SourceMetrics.CountSuccess(isUnchanged: response.Value!.Fetched.IsUnchanged);
        return ingested.Ok
            ? new PollResult
            {
                Unchanged = response.Value!.Fetched.IsUnchanged,
                Items = ingested.Value.Items,
                Accepted = ingested.Value.Accepted,
                Review = ingested.Value.Review,
                Dropped = ingested.Value.Dropped,
            }
            : new PollResult { Error = ingested.Problem.Detail };
    }

    private async Task<SourceState> GetSuccessStateAsync(
        FeedSource source,
        FeedReading response,
        FeedIngestResult ingested,
        CancellationToken cancellation
    )
    {
        var (before, now, fetched) = (source.State, time.Now(), response.Fetched);
        if (before.Failures > 0 && ingested.Overrun is null)
            Log.Recovered(logger, source.Name, before.Failures);
        var state = FeedIngestor.UpdateState(before, ingested, now) with
        {
            LastPoll = now,
            Polls = before.Polls + 1,
            Unchanged = before.Unchanged + (fetched.IsUnchanged ? 1 : 0),
            Dropped = fetched.IsUnchanged ? before.Dropped : ingested.Dropped,
            Format = response.Feed?.Format ?? response.Page?.Format ?? before.Format,
            Title = response.Feed?.Title ?? before.Title,
            // The validators are stored only if all items were accepted.
            ETag = ingested.IsComplete ? fetched.ETag : null,
            LastModified = ingested.IsComplete ? fetched.LastModified : null,
            ReadFrom = fetched.Address.AbsoluteUri,
            // The source has turned out to be an ordinary feed.
            Agency = response.Feed is null || fetched.IsIncomplete ? before.Agency : null,
        };
        state = await FollowMoveAsync(source, response, state, cancellation);
        var pushed =
            response.Feed is { } feed
                && await subscriptions.UpdateSubscriptionAsync(source, feed, fetched, cancellation)
            || fetched.IsUnchanged && await subscriptions.IsSubscribedAsync(source.Id, cancellation);
        if (pushed && ingested.NewItems > 0)
        {
            await subscriptions.RecordMissAsync(source.Id, cancellation);
            pushed = false;
        }
        var wait = ingested.IsComplete
            ? Schedule.AfterSuccess(
                source with
                {
                    State = state,
                },
                response.Feed?.Ttl,
                fetched.Headers?.CacheControl?.MaxAge,
                pushed,
                options.Value
            )
            : options.Value.ShortestPoll;
        return state with { NextPoll = now + wait };
    }

    // A permanent redirect may be a mistake, so it must hold for a while (RFC 9110 sections 15.4.2 and 15.4.9).
    private async Task<SourceState> FollowMoveAsync(
        FeedSource source,
        FeedReading response,
        SourceState state,
        CancellationToken cancellation
    )
    {
        if (response.Requested.AbsoluteUri != source.Address)
            return state;
        var movedTo = response.Fetched.MovedTo;
        if (movedTo is null || movedTo.AbsoluteUri == source.Address)
            return state with { MovedTo = null, MovedSince = null };
        var since = state.MovedTo == movedTo.AbsoluteUri ? state.MovedSince ?? time.Now() : time.Now();
        state = state with { MovedTo = movedTo.AbsoluteUri, MovedSince = since };
        if (
            time.Now() - since < MoveDelay
            || await sources.FindAsync(source.Id, cancellation) is not { } current
            || current.Address != source.Address
        )
            return state;
        state = state with { MovedTo = null, MovedSince = null };
        var keepsCredentials = WebAddress.IsSameOrigin(new Uri(source.Address), movedTo);
        await sources.ReplaceAsync(
            current with
            {
                Address = movedTo.AbsoluteUri,
                Host = movedTo.IdnHost,
                AlternateAddresses = [.. current.AlternateAddresses.Where(other => other != movedTo.AbsoluteUri)],
                Credentials = keepsCredentials ? current.Credentials : null,
                State = state,
            },
            cancellation
        );
        var text =
            $"The feed has moved permanently from {source.Address} to {movedTo.AbsoluteUri}, "
            + string.Create(CultureInfo.InvariantCulture, $"as its server has said since {since:yyyy-MM-dd}. ")
            + "It is read there now."
            + (keepsCredentials || current.Credentials is null ? "" : " " + DroppedCredentials);
        await sources.AddNoteAsync(
            new SourceNote(source.Id, "moved " + movedTo.AbsoluteUri, SourceNoteKind.Moved, text, time.Now()),
            cancellation
        );
        Log.Moved(logger, source.Name, movedTo.Host);
        return state;
    }

    private SourceState GetFailureState(FeedSource source, Problem problem)
    {
        var (state, now) = (source.State, time.Now());
        var failures = state.Failures + 1;
        var pause = Schedule.AfterFailure(source, failures, problem, options.Value);
        if (
            problem.RetryAfter is { } rest
            && problem.RemoteStatus is StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable
        )
            hosts.PauseUntil(
                new Uri(source.Address),
                now + (rest < Schedule.LongestRetryAfter ? rest : Schedule.LongestRetryAfter)
            );
        // Only the first failure is logged. The source's state shows further ones.
        if (pause is null)
            Log.GivenUp(logger, source.Name, failures, problem.Detail);
        else if (failures == 1)
            Log.Failed(logger, source.Name, problem.Detail);
        return state with
        {
            LastPoll = now,
            LastError = problem.Detail,
            Failures = failures,
            Outages = Schedule.CountOutages(state, problem),
            NextPoll = now + (pause ?? options.Value.LongestPoll),
            GivenUp = pause is null ? now : null,
        };
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Source {Name} cannot be read: {Reason}")]
        public static partial void Failed(ILogger logger, string name, string reason);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Source {Name} is paused after {Failures} failures in a row, until somebody resumes it under /ops/sources: {Reason}"
        )]
        public static partial void GivenUp(ILogger logger, string name, int failures, string reason);

        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Source {Name} has moved for good and is read from {Host}"
        )]
        public static partial void Moved(ILogger logger, string name, string host);

        [LoggerMessage(Level = LogLevel.Information, Message = "Source {Name} is read again after {Failures} failures")]
        public static partial void Recovered(ILogger logger, string name, int failures);
    }
}
