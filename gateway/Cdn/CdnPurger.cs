using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Cdn;

/// <summary>
/// Takes batches of changed tags from Ingestion's queue and sends them to the CDN. Every gateway asks, and one gets
/// them. A rejected batch is halved until it passes or one tag is left.
/// </summary>
internal sealed partial class CdnPurger(
    IHttpClientFactory clients,
    IOptions<CdnOptions> options,
    IConfiguration configuration,
    TimeProvider time,
    ILogger<CdnPurger> logger
)
    : Job(
        new("cdn-purges", StepInterval)
        {
            IsRoutine = true,
            IsMonitor = true,
            IsEnabled = !string.IsNullOrEmpty(options.Value.PurgeAddress),
        }
    )
{
    /// <summary>Name of the HTTP client for purge requests.</summary>
    public const string HttpClientName = "cdn";

    /// <summary>Name of the HTTP client for Ingestion's queue.</summary>
    public const string QueueClientName = "purges";

    /// <summary>Name of the CDN in reports and health checks.</summary>
    public const string ServiceName = "cdn";

    private const int MaxLoggedLength = 500;
    private const int IdleSteps = 10;

    // Also lies between taking a batch and sending it, so that the other gateways have evicted its pages.
    private static readonly TimeSpan StepInterval = TimeSpan.FromMilliseconds(200);

    private readonly CdnOptions options = options.Value;
    private readonly string release = HashRelease(configuration);
    private readonly ConcurrentDictionary<string, long> takedowns = new();
    private int limit = options.Value.TagsPerPurge;
    private int failures;
    private int quietSteps;
    private int gaps;
    private int reportedGaps;
    private bool hasPolled;
    private PurgeBatch? batch;
    private PurgeOutcome? outcome;

    /// <summary>A sentence for the health check; null if purging works.</summary>
    public string? Warning { get; private set; }

    /// <summary>Name under which this process asks for the lease.</summary>
    internal string Process { get; init; } = ProcessReporter.ProcessName;

    /// <summary>Asks for tags more often for a while, because pages have changed.</summary>
    public void Hurry() => Volatile.Write(ref quietSteps, 0);

    /// <summary>Has all pages purged, because this gateway may have given the CDN outdated ones.</summary>
    public void QueueAllPages() => Interlocked.Increment(ref gaps);

    /// <summary>Has the pages of takedowns purged whose events cannot reach the queue.</summary>
    public void QueueTakedowns(IEnumerable<string> tags)
    {
        if (string.IsNullOrEmpty(options.PurgeAddress))
            return;
        foreach (var tag in tags)
            takedowns[tag] = time.GetTimestamp();
        Hurry();
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        NextPause = StepInterval;
        var quiet = Interlocked.Increment(ref quietSteps);
        if (quiet < IdleSteps || quiet % IdleSteps == 0)
            await StepAsync(stopping);
    }

    /// <summary>Sends the batch that the last step took, reports the outcome, and takes the next.</summary>
    internal async Task StepAsync(CancellationToken stopping)
    {
        if (batch is { Purges.Count: > 0 })
            outcome = Pace(await SendAsync(batch, stopping));
        batch = null;
        try
        {
            var knownGaps = Volatile.Read(ref gaps);
            var reported = takedowns.ToArray();
            var poll = new PurgePoll(Process, release, limit, knownGaps != reportedGaps, outcome)
            {
                IsFirst = !hasPolled,
                Takedowns = [.. reported.Select(entry => entry.Key)],
            };
            using var response = await clients
                .CreateClient(QueueClientName)
                .PostAsJsonAsync(PurgePoll.Path, poll, JsonDefaults.Options, stopping);
            response.EnsureSuccessStatusCode();
            foreach (var entry in reported)
                takedowns.TryRemove(entry);
            batch = (await response.Content.ReadFromJsonAsync<PurgeBatch>(JsonDefaults.Options, stopping))!;
            (hasPolled, outcome, reportedGaps, Warning) = (true, null, knownGaps, batch.Warning);
            if (batch.Purges.Count > 0)
                Hurry();
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            if (Warning is null)
                Log.QueueUnreachable(logger, exception);
            Warning = "The CDN may serve outdated or killed pages: Ingestion, which queues purges, does not respond.";
        }
        SiteMetrics.CdnFailing.Record(Warning is null ? 0 : 1);
    }

    // Sets the size of the next batch and the pause before it.
    private PurgeOutcome Pace(PurgeOutcome sent)
    {
        var count = sent.Batch.Purges.Count;
        var isSplit = sent.IsRejected && count > 1;
        if (isSplit)
            limit = count / 2;
        else if (sent.IsRejected)
            limit = options.TagsPerPurge;
        else if (sent.Failure is null)
            limit = Math.Min(options.TagsPerPurge, limit + 1);
        failures =
            sent.Failure is null ? 0
            : isSplit ? failures
            : failures + 1;
        var backOffSeconds =
            failures == 0
                ? 0
                : Backoff.GetPause(failures, TimeSpan.FromSeconds(0.5), TimeSpan.FromSeconds(30)).TotalSeconds;
        var leastSeconds = Math.Max(60.0 / options.PurgesPerMinute, backOffSeconds);
        return sent with { Pause = TimeSpan.FromSeconds(Math.Clamp(sent.Pause.TotalSeconds, leastSeconds, 3_600)) };
    }

    private async Task<PurgeOutcome> SendAsync(PurgeBatch sent, CancellationToken stopping)
    {
        var tags = sent.Purges.Select(purge => CdnTags.Encode(purge.Id)).ToList();
        using var request = new HttpRequestMessage(HttpMethod.Post, options.PurgeAddress)
        {
            Content = new StringContent(JsonSerializer.Serialize(new { tags }), Encoding.UTF8, "application/json"),
        };
        request.Headers.TryAddWithoutValidation("Surrogate-Key", string.Join(' ', tags));
        foreach (var (name, value) in options.PurgeHeaders)
        {
            request.Headers.TryAddWithoutValidation(name, value);
            // Shells and systemd allow no hyphen in the name of a variable. An endpoint may want the underscore, too.
            if (name.Replace('_', '-') is var hyphenated && !options.PurgeHeaders.ContainsKey(hyphenated))
                request.Headers.TryAddWithoutValidation(hyphenated, value);
        }
        try
        {
            using var response = await clients.CreateClient(HttpClientName).SendAsync(request, stopping);
            var body = await response.Content.ReadAsStringAsync(stopping);
            if (response.IsSuccessStatusCode && !DeniesSuccess(body))
                return new(sent, TimeSpan.Zero);
            var (status, retry) = ((int)response.StatusCode, response.Headers.RetryAfter);
            Log.PurgeFailed(logger, tags.Count, status, body[..Math.Min(body.Length, MaxLoggedLength)]);
            return new(
                sent,
                retry?.Delta ?? retry?.Date - time.Now() ?? TimeSpan.Zero,
                IsRejected: status is 400 or 413 or 422 or 431,
                $"a purge failed with status {status}"
            );
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            Log.PurgeFailed(logger, tags.Count, null, exception.Message);
            return new(sent, TimeSpan.Zero, Failure: "its purge endpoint does not respond");
        }
    }

    // Cloudflare states the result in the body. Other endpoints may respond with anything.
    private static bool DeniesSuccess(string body)
    {
        try
        {
            return JsonElement.Parse(body) is { ValueKind: JsonValueKind.Object } result
                && result.TryGetProperty("success", out var success)
                && success.ValueKind == JsonValueKind.False;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static string HashRelease(IConfiguration configuration)
    {
        var settings = configuration
            .GetSection("Site")
            .AsEnumerable()
            .OrderBy(setting => setting.Key, StringComparer.Ordinal);
        var build = typeof(CdnPurger).Module.ModuleVersionId;
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(build + string.Concat(settings))));
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The CDN did not purge {Count} tags (status {Status}): {Reason}"
        )]
        public static partial void PurgeFailed(ILogger logger, int count, int? status, string reason);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not read the queue of CDN purges; retrying")]
        public static partial void QueueUnreachable(ILogger logger, Exception exception);
    }
}
