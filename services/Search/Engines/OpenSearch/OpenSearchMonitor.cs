using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Language;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Checks the index every second. It creates a missing one, and begins a rebuild if the index is incomplete, outdated
/// or an operator asks for one. <see cref="OpenSearchRebuild"/> does the work.
/// </summary>
internal sealed partial class OpenSearchMonitor(
    OpenSearchClient client,
    OpenSearchIndexes indexes,
    IndexStateStore states,
    MissedEvents missed,
    TimeProvider time,
    ILogger<OpenSearchMonitor> logger
) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan IntervalWhileFilling = TimeSpan.FromMilliseconds(200);

    private readonly OpenSearchAddress address = client.Address;
    private int filled;
    private volatile RebuildRequested? requested;
    private volatile TaskCompletionSource nextCheck = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Raised after each check that found the index usable.</summary>
    public event Action? Usable;

    /// <summary>The reason why the index cannot answer searches, or null.</summary>
    public string? Problem { get; private set; } = "OpenSearch has not answered yet.";

    /// <summary>Whether there is a next index to fill.</summary>
    public bool IsRebuilding { get; private set; }

    /// <summary>The progress of the latest rebuild that an operator has asked for, whichever process runs it.</summary>
    public RebuildProgress? Rebuild { get; private set; }

    /// <summary>Begins a rebuild, unless another process has for this request. One that is under way counts.</summary>
    public void RequestRebuild(RebuildRequested request) => requested = request;

    /// <summary>Completes after the next check.</summary>
    public Task WaitForCheckAsync(CancellationToken cancellation) => nextCheck.Task.WaitAsync(cancellation);

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        using var untraced = Telemetry.SuppressTraces();
        string? outage = null;
        while (!stopping.IsCancellationRequested)
        {
            string? problem;
            try
            {
                problem = await CheckAsync(stopping);
                if (outage is not null)
                    Log.Restored(logger);
                outage = null;
            }
            catch (Exception exception)
            {
                if (stopping.IsCancellationRequested)
                    return;
                var known = exception as EngineUnavailableException;
                problem = known?.Message ?? "OpenSearch gives an unexpected response. The log has the reason.";
                if (problem != outage)
                    Log.Unavailable(logger, problem, known is null ? exception.Message : known.Details);
                outage = problem;
                if (Rebuild is { IsDone: false } unfinished)
                    Rebuild = unfinished with { Error = problem };
            }
            // Any process may have left a kill to the export meanwhile.
            if (problem is not null)
                missed.Add(isRemoval: true);
            Problem = problem;
            if (problem is null)
                Usable?.Invoke();
            Interlocked.Exchange(ref nextCheck, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
            await Task.Delay(problem is not null && outage is null ? IntervalWhileFilling : Interval, time, stopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<string?> CheckAsync(CancellationToken stopping)
    {
        var (live, next) = await indexes.ReadAsync(stopping);
        if (live is null)
        {
            await indexes.CreateLiveAsync(stopping);
            Log.Created(logger, address.Alias);
            return DescribeFilling();
        }
        var state = await states.ReadAsync(address.Alias, stopping);
        try
        {
            await CheckRebuildAsync(live, state, hasNext: next is not null, stopping);
        }
        catch (EngineUnavailableException exception)
        {
            // The live index answers whatever happens to the next one, which may just be starting or ending.
            if (state.Checkpoint is null && next is null)
                throw;
            if (
                (
                    Rebuild is { IsDone: false } ? Rebuild
                    : requested is { } latest ? new(latest)
                    : null
                ) is
                { } progress
            )
                Rebuild = progress with { Error = exception.Message };
        }
        if (state.Checkpoint is null)
            return DescribeFilling();
        await client.ReadAsync(
            $"{address.Alias}/_search?allow_partial_search_results=false",
            new JsonObject { ["size"] = 0, ["track_total_hits"] = false },
            stopping
        );
        return null;
    }

    private async Task CheckRebuildAsync(IndexName live, IndexState state, bool hasNext, CancellationToken stopping)
    {
        var request = requested is { } latest && !Answers(state, latest) ? latest : null;
        // An index of a later release is left alone, or the processes of an upgrade would rebuild in turn.
        IsRebuilding =
            hasNext || request is not null || state.Checkpoint is null || live.Analysis < TextAnalyzer.Version;
        if (IsRebuilding && !hasNext)
            await indexes.CreateNextAsync(live, stopping);
        if (request is not null)
            await states.TryChangeAsync(
                address.NextAlias,
                current => Answers(current, request) ? null : current with { Request = request },
                stopping
            );
        var next = IsRebuilding ? await states.ReadAsync(address.NextAlias, stopping) : null;
        filled = next?.Articles ?? 0;
        Rebuild =
            next?.Request is { } running ? new(running, filled)
            : state.Request is { } done ? new(done, state.Articles, IsDone: true)
            : null;
    }

    private static bool Answers(IndexState state, RebuildRequested request) =>
        state.Request?.RequestedAt >= request.RequestedAt;

    private string DescribeFilling() =>
        $"The index in OpenSearch is being filled from Storage's export: {filled} articles so far.";

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Search is unavailable: {Reason} {Details}")]
        public static partial void Unavailable(ILogger logger, string reason, string? details);

        [LoggerMessage(Level = LogLevel.Information, Message = "OpenSearch answers again")]
        public static partial void Restored(ILogger logger);

        [LoggerMessage(Level = LogLevel.Information, Message = "OpenSearch has no index {Alias}; creating it")]
        public static partial void Created(ILogger logger, string alias);
    }
}
