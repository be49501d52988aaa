using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Broadsheet.Hosting.Metrics;

/// <summary>
/// All metrics of the platform's own. Names follow the OpenTelemetry conventions; Prometheus writes
/// <c>broadsheet.disk.free</c> in bytes as <c>broadsheet_disk_free_bytes</c>. HTTP, messaging and runtime metrics come
/// from the libraries. The manual lists each metric with its description, which therefore names its labels.
/// </summary>
public static class SiteMetrics
{
    /// <summary>Name of the meter.</summary>
    public const string MeterName = "Broadsheet";

    private static readonly Meter Meter = new(MeterName);
    private static readonly ConcurrentDictionary<string, double> NewestTimes = new();

    private static readonly InstrumentAdvice<double> Durations = new()
    {
        HistogramBucketBoundaries =
        [
            0.0001,
            0.001,
            0.005,
            0.01,
            0.025,
            0.05,
            0.1,
            0.25,
            0.5,
            1,
            2.5,
            5,
            10,
            30,
            60,
            300,
        ],
    };

    /// <summary>
    /// Articles by <c>state</c>: <c>waiting</c> (accepted, without Storage's receipt), <c>unannounced</c> (stored, its
    /// event not published yet), <c>embargoed</c>, <c>announced</c>.
    /// </summary>
    public static Gauge<long> Articles { get; } =
        Meter.CreateGauge<long>(
            "broadsheet.articles",
            "{article}",
            "Articles by `state`: `waiting` for Storage, stored but `unannounced`, `embargoed` or `announced`."
        );

    /// <summary>Messages that wait for their webhook.</summary>
    public static Gauge<long> WebhookMessages { get; } =
        Meter.CreateGauge<long>(
            "broadsheet.webhooks.waiting",
            "{message}",
            "Messages that their webhook has not accepted yet."
        );

    /// <summary>Age of the oldest of the <see cref="WebhookMessages"/>; 0 if there is none.</summary>
    public static Gauge<double> OldestWebhookMessageAge { get; } =
        Meter.CreateGauge<double>(
            "broadsheet.webhooks.oldest.age",
            "s",
            "Age of the oldest message that waits for its webhook; 0 if there is none."
        );

    /// <summary>Unix time at which the last run of a job ended, by <c>job.name</c>.</summary>
    public static Gauge<double> JobLastRun { get; } =
        Meter.CreateGauge<double>(
            "broadsheet.job.last_run.time",
            "s",
            "Unix time at which the last run of a background job ended, even if it failed, by `job_name`."
        );

    /// <summary>Runs of a job that have failed in a row, by <c>job.name</c>; 0 if the last one succeeded.</summary>
    public static Gauge<long> JobFailures { get; } =
        Meter.CreateGauge<long>(
            "broadsheet.job.failures",
            "{run}",
            "Runs of a job that have failed in a row, by `job_name`; 0 after a success."
        );

    /// <summary>Time by which a follower is behind Storage, by <c>job.name</c>; 0 if it is unused.</summary>
    public static Gauge<double> FollowerLag { get; } =
        Meter.CreateGauge<double>(
            "broadsheet.follower.lag",
            "s",
            "Time by which pages, search, webhooks, social posts or fronts are behind Storage, by `job_name`: "
                + "the delay of the latest event, or without events the time since the last catch-up."
        );

    /// <summary>1 unless an outside service is known to fail, by its name.</summary>
    public static Gauge<long> OutsideServiceUp { get; } =
        Meter.CreateGauge<long>(
            "broadsheet.outside_service.up",
            "{service}",
            "0 while an outside service is failing, otherwise 1, by its `name`."
        );

    /// <summary>
    /// Age of the oldest article in the states <c>waiting</c> and <c>unannounced</c>; 0 if there is none.
    /// </summary>
    public static Gauge<double> OldestArticleAge { get; } =
        Meter.CreateGauge<double>(
            "broadsheet.articles.oldest.age",
            "s",
            "Age of the oldest article by `state`, which is `waiting` or `unannounced`; 0 if there is none."
        );

    /// <summary>
    /// Time that an article took to a <c>step</c>: <c>stored</c> (since it was accepted), <c>indexed</c> and
    /// <c>visible</c> (both since it was stored).
    /// </summary>
    public static Histogram<double> ArticleDelay { get; } =
        Meter.CreateHistogram(
            "broadsheet.article.delay",
            "s",
            "Time of an article by `step`: from its acceptance to `stored`, and from there to `indexed` and "
                + "`visible`.",
            advice: Durations
        );

    /// <summary>
    /// Time at which the newest article was stored, by the <c>place</c> that has it: <c>storage</c>, <c>index</c>,
    /// <c>pages</c>. The difference of two places is the lag of the second.
    /// </summary>
    public static Gauge<double> NewestArticleTime { get; } =
        Meter.CreateGauge<double>(
            "broadsheet.articles.newest.time",
            "s",
            "Unix time of the newest article by `place`: `storage`, `index` or `pages`. The difference is the " + "lag."
        );

    /// <summary>
    /// Events of articles that Storage published, by <c>kind</c>: <c>published</c>, <c>withdrawn</c>.
    /// </summary>
    public static Counter<long> Announcements { get; } =
        Meter.CreateCounter<long>(
            "broadsheet.article.announcements",
            "{article}",
            "Events that Storage has sent, by `kind`: `published` or `withdrawn`."
        );

    /// <summary>Articles that Ingestion sends again because no receipt came in time.</summary>
    public static Counter<long> OutboxRepeats { get; } =
        Meter.CreateCounter<long>(
            "broadsheet.outbox.repeats",
            "{article}",
            "Accepted articles sent to Storage again, because no receipt came in time."
        );

    /// <summary>Messages in the broker's queues, by <c>messaging.destination.name</c>.</summary>
    public static Gauge<long> QueueMessages { get; } =
        Meter.CreateGauge<long>(
            "broadsheet.queue.messages",
            "{message}",
            "Messages that wait in a queue, by `messaging_destination_name`."
        );

    /// <summary>Messages that a <c>consumer</c> has given up and that wait for an operator.</summary>
    public static Gauge<long> FailedMessages { get; } =
        Meter.CreateGauge<long>(
            "broadsheet.messages.failed",
            "{message}",
            "Failed messages that wait for an operator, by `consumer`."
        );

    /// <summary>Items that wait in the review queue.</summary>
    public static Gauge<long> ReviewItems { get; } =
        Meter.CreateGauge<long>("broadsheet.review.items", "{item}", "Items that wait for review.");

    /// <summary>Seconds for which the oldest item of the review queue has waited; 0 if it is empty.</summary>
    public static Gauge<double> OldestReviewAge { get; } =
        Meter.CreateGauge<double>(
            "broadsheet.review.oldest.age",
            "s",
            "Age of the oldest item that waits for review; 0 if there is none."
        );

    /// <summary>Drafts with unpublished text, by <c>state</c>.</summary>
    public static Gauge<long> Drafts { get; } =
        Meter.CreateGauge<long>(
            "broadsheet.newsroom.drafts",
            "{draft}",
            "Drafts by `state`: `Draft`, `InReview`, `Returned` or `Ready`."
        );

    /// <summary>Whether purges of the CDN fail or are late: 1 or 0.</summary>
    public static Gauge<int> CdnFailing { get; } =
        Meter.CreateGauge<int>("broadsheet.cdn.failing", "{cdn}", "1 while purges of the CDN fail or are late.");

    /// <summary>The longest wait of an embargo or a plan that is past its time; 0 if there is none.</summary>
    public static Gauge<double> ReleaseWait { get; } =
        Meter.CreateGauge<double>(
            "broadsheet.release.wait",
            "s",
            "The longest time for which a scheduled story has been held back, because it may have been changed."
        );

    /// <summary>Whether all queues of this process are connected and the broker delivers: 1 or 0.</summary>
    public static Gauge<int> BusConnected { get; } =
        Meter.CreateGauge<int>(
            "broadsheet.bus.connected",
            "{connection}",
            "1 while the process is connected to a broker that delivers."
        );

    /// <summary>Whether Search can answer from its engine: 1 or 0.</summary>
    public static Gauge<int> SearchEngineUp { get; } =
        Meter.CreateGauge<int>("broadsheet.search.engine.up", "{engine}", "1 while Search can use its engine.");

    /// <summary>Whether the database answers: 1 or 0.</summary>
    public static Gauge<int> StoreAvailable { get; } =
        Meter.CreateGauge<int>("broadsheet.store.available", "{database}", "1 while the process reaches its database.");

    /// <summary>Whether Storage can read the pictures that are in S3: 1 or 0. It is 1 on a site without any.</summary>
    public static Gauge<int> MediaStoreUp { get; } =
        Meter.CreateGauge<int>("broadsheet.media.store.up", "{store}", "1 while Storage can read its pictures.");

    /// <summary>Sources by <c>state</c>: <c>ok</c>, <c>failing</c>, <c>given_up</c>, <c>paused</c>.</summary>
    public static Gauge<long> Sources { get; } =
        Meter.CreateGauge<long>(
            "broadsheet.sources",
            "{source}",
            "Sources by `state`: `ok`, `failing`, `given_up` or `paused`."
        );

    /// <summary>
    /// Polls of sources by <c>result</c>: <c>changed</c>, <c>unchanged</c>, <c>failed</c>. Those that failed have the
    /// reason as <c>error.type</c>: an HTTP status, <c>unreachable</c>, <c>too_large</c>, <c>too_slow</c>,
    /// <c>unreadable</c>.
    /// </summary>
    public static Counter<long> Polls { get; } =
        Meter.CreateCounter<long>(
            "broadsheet.polls",
            "{poll}",
            "Polls of sources by `result`: `changed`, `unchanged` or `failed`. `error_type` has the reason of a "
                + "failure."
        );

    /// <summary>
    /// Sign-ins to the newsroom by <c>method</c> (<c>password</c>, <c>code</c>, <c>passkey</c>, <c>oidc</c>,
    /// <c>link</c>) and <c>result</c> (<c>accepted</c>, <c>rejected</c>, <c>throttled</c>).
    /// </summary>
    public static Counter<long> SignIns { get; } =
        Meter.CreateCounter<long>(
            "broadsheet.sign_ins",
            "{attempt}",
            "Sign-ins to the newsroom by `method` and by `result`: `accepted`, `rejected` or `throttled`."
        );

    /// <summary>Queries that Search answered, by <c>found</c>: <c>some</c> or <c>none</c>.</summary>
    public static Histogram<double> SearchDuration { get; } =
        Meter.CreateHistogram(
            "broadsheet.search.duration",
            "s",
            "Time that Search took for a query, by `found`: `some` or `none`.",
            advice: Durations
        );

    /// <summary>Pages that Rendering made, by <c>http.response.status_code</c>.</summary>
    public static Histogram<double> RenderingDuration { get; } =
        Meter.CreateHistogram(
            "broadsheet.rendering.duration",
            "s",
            "Time that Rendering took for a page, by `http_response_status_code`.",
            advice: Durations
        );

    /// <summary>
    /// Time to answer a request for a page, by <c>cache</c> and <c>path</c>. Of the answers of the fast path only a
    /// sample is timed.
    /// </summary>
    public static Histogram<double> PageDuration { get; } =
        Meter.CreateHistogram(
            "broadsheet.gateway.page.duration",
            "s",
            "Time that the gateway took for a page, by `cache` and `path`. The `fast` path is sampled.",
            advice: Durations
        );

    /// <summary>Bytes of the pages in the gateway's cache.</summary>
    public static UpDownCounter<long> CacheSize { get; } =
        Meter.CreateUpDownCounter<long>(
            "broadsheet.gateway.cache.size",
            "By",
            "Size of the gateway's caches by `kind`: `page` or `picture`."
        );

    /// <summary>Pages that left the gateway's cache, by <c>reason</c>: <c>full</c> or <c>withdrawn</c>.</summary>
    public static Counter<long> CacheEvictions { get; } =
        Meter.CreateCounter<long>(
            "broadsheet.gateway.cache.evictions",
            "{page}",
            "Pages and pictures removed from the cache, by `kind` and by `reason`: `full` or `withdrawn`."
        );

    /// <summary>Open pages that are told of changes.</summary>
    public static UpDownCounter<long> OpenPages { get; } =
        Meter.CreateUpDownCounter<long>(
            "broadsheet.gateway.open_pages",
            "{page}",
            "Connections of open pages for live updates."
        );

    /// <summary>Free bytes on the disk of a data <c>folder</c>.</summary>
    public static Gauge<long> DiskFree { get; } =
        Meter.CreateGauge<long>("broadsheet.disk.free", "By", "Free space on the disk of the data `folder`.");

    /// <summary>Size in bytes of the disk of a data <c>folder</c>.</summary>
    public static Gauge<long> DiskSize { get; } =
        Meter.CreateGauge<long>("broadsheet.disk.size", "By", "Size of the disk of the data `folder`.");

    /// <summary>Unix time since which the site records its backups.</summary>
    public static Gauge<double> BackupTrackingStart { get; } =
        Meter.CreateGauge<double>(
            "broadsheet.backup.tracking.start",
            "s",
            "Unix time since which backups are recorded."
        );

    /// <summary>
    /// Unix time of the newest backup, as reported or in <see cref="TelemetryOptions.BackupFolder"/>.
    /// </summary>
    public static Gauge<double> LastBackupTime { get; } =
        Meter.CreateGauge<double>(
            "broadsheet.backup.time",
            "s",
            "Unix time of the newest backup that was reported to the site or is in `Telemetry__BackupFolder`."
        );

    /// <summary>Always 1; the <c>version</c> and <c>revision</c> of the build are attributes.</summary>
    public static Gauge<int> BuildInfo { get; } =
        Meter.CreateGauge<int>(
            "broadsheet.build.info",
            "{build}",
            "Always 1, with the `version` and `revision` of the build."
        );

    /// <summary>
    /// Adds a counter whose value is read when metrics are collected. For counts that are too frequent for the library.
    /// </summary>
    public static ObservableCounter<long> CreateObservedCounter(
        string name,
        string unit,
        string description,
        Func<IEnumerable<Measurement<long>>> read
    ) => Meter.CreateObservableCounter(name, read, unit, description);

    /// <summary>Records how many articles are in a state, and the age of the oldest.</summary>
    public static void RecordBacklog(string state, Backlog backlog, DateTimeOffset now)
    {
        var label = new KeyValuePair<string, object?>("state", state);
        Articles.Record(backlog.Count, label);
        OldestArticleAge.Record(backlog.Oldest is { } oldest ? Math.Max(0, (now - oldest).TotalSeconds) : 0, label);
    }

    /// <summary>Records that an article has reached a step, and the time that it took.</summary>
    public static void RecordStep(string step, DateTimeOffset since, DateTimeOffset now) =>
        ArticleDelay.Record(Math.Max(0, (now - since).TotalSeconds), new KeyValuePair<string, object?>("step", step));

    /// <summary>Records that a place has an article that was stored at a time.</summary>
    public static void RecordNewest(string place, DateTimeOffset storedAt) =>
        // Events may come late or twice.
        NewestArticleTime.Record(KeepNewest(place, storedAt), new KeyValuePair<string, object?>("place", place));

    /// <summary>Records the time of a backup, unless a later one is known.</summary>
    public static void RecordBackup(DateTimeOffset time) => LastBackupTime.Record(KeepNewest("backup", time));

    private static double KeepNewest(string name, DateTimeOffset time) =>
        NewestTimes.AddOrUpdate(
            name,
            static (_, seconds) => seconds,
            static (_, newest, seconds) => Math.Max(newest, seconds),
            time.ToUnixTimeMilliseconds() / 1_000d
        );
}
