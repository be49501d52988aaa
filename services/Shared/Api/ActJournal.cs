using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Api;

/// <summary>
/// Gets acts into the audit log through crashes and outages. A write is noted in the service's database before it
/// runs. If its outcome stays unknown, that note becomes an entry.
/// </summary>
/// <remarks>A failure of the journal is only logged, because it must not stop a takedown.</remarks>
public sealed partial class ActJournal(
    DocumentCollection<OpenAct> acts,
    IBus bus,
    BusConnectionMonitor connection,
    TimeProvider time,
    ILogger<ActJournal> logger
)
    : Job(
        new("open-acts", Interval)
        {
            FirstPause = Interval,
            Timeout = Lease,
            IsPolling = true,
        }
    )
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Lease = 3 * Interval;

    // A kill is accepted while the broker is down, and its response must not wait for it.
    private static readonly TimeSpan PublishTimeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<string, bool> running = [];

    /// <summary>Adds the journal to a service's database. Services in one process share the first's.</summary>
    public static void Add(IServiceCollection services, string service)
    {
        if (services.Any(known => known.ServiceType == typeof(ActJournal)))
            return;
        services.AddDocuments(service, OpenAct.Schema);
        services.AddJob<ActJournal>();
    }

    /// <summary>Passes on a request's problem. If that promises that a job finishes the act, the job logs it.</summary>
    public static void NoteProblem(HttpContext context, string? code)
    {
        if (code == "removal.pending")
            context.Features.Set(new LeftToJob());
    }

    /// <summary>Runs a write. It is logged as interrupted if it throws, its status is uncertain or it dies.</summary>
    /// <param name="request">The request.</param>
    /// <param name="actor">Its sender.</param>
    /// <param name="write">Does the work, records its acts and returns the status.</param>
    public async Task WatchAsync(HttpRequest request, ActSender actor, Func<Task<int?>> write)
    {
        var note = Create(actor, ActPerformed.Interrupted, $"{request.Method} {request.Path.Value}");
        running[note.Id] = true;
        var isKnown = false;
        try
        {
            await TryAsync(note, () => acts.SetAsync(note, request.HttpContext.RequestAborted));
            // The server ends a request that waits for a database that is away.
            request.HttpContext.RequestAborted.ThrowIfCancellationRequested();
            isKnown = !IsUncertain(await write());
        }
        finally
        {
            if (isKnown || request.HttpContext.Features.Get<LeftToJob>() is not null)
                await TryAsync(note, () => acts.RemoveAsync(note.Id, CancellationToken.None));
            running.TryRemove(note.Id, out _);
        }
    }

    /// <summary>Publishes an act now, and again later: the bus of one process loses its events in a crash.</summary>
    public async Task RecordAsync(ActSender actor, string action, string? subject)
    {
        var done = Create(actor, action, subject);
        await TryAsync(done, () => acts.SetAsync(done, CancellationToken.None));
        using var timeout = new CancellationTokenSource(PublishTimeout, time);
        await TryAsync(done, () => bus.PublishCancellableAsync(done.ToEvent(), timeout.Token));
    }

    /// <inheritdoc />
    public override async Task RunAsync(CancellationToken stopping)
    {
        foreach (var id in running.Keys)
            await acts.ChangeAsync(id, known => known with { Due = time.Now() + Lease }, stopping);
        if (!connection.IsConnected)
            return;
        var due = await acts.ListAsync(new(OpenAct.ByDue.AtMost(time.Now())), stopping);
        foreach (var open in due.Where(open => !running.ContainsKey(open.Id)))
        {
            await bus.PublishCancellableAsync(open.ToEvent(), stopping);
            await acts.RemoveAsync(open.Id, stopping);
        }
    }

    private static bool IsUncertain(int? status) =>
        status is >= StatusCodes.Status500InternalServerError and not StatusCodes.Status507InsufficientStorage;

    private OpenAct Create(ActSender actor, string action, string? subject)
    {
        var now = time.Now();
        return new(Guid.CreateVersion7(now).ToString("N"), actor, action, subject, now, now + Lease);
    }

    private async Task TryAsync(OpenAct open, Func<Task> step)
    {
        try
        {
            await step();
        }
        catch (Exception exception)
        {
            Log.Failed(logger, open.Id, open.Action, exception.Message);
        }
    }

    private sealed record LeftToJob;

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The audit log may get entry {Id} ({Action}) late or not at all: {Reason}"
        )]
        public static partial void Failed(ILogger logger, string id, string action, string reason);
    }
}
