using Broadsheet.Contracts;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// The right of one process to work on a record. It is renewed until it is disposed. If the process dies, the lease
/// ends and another process continues the work.
/// </summary>
public sealed partial class RecordLease<T> : IAsyncDisposable
    where T : class, IDocument
{
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(2);

    private readonly DocumentCollection<T> records;
    private readonly LeaseTerms<T> terms;
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly CancellationTokenSource expiry;
    private readonly CancellationTokenSource ending;
    private readonly Task renewal;
    private readonly string? name;
    private readonly Lock extending = new();
    private DateTimeOffset latestEnd;

    /// <summary>Keeps the lease that the stored record names.</summary>
    public RecordLease(
        T record,
        DocumentCollection<T> records,
        LeaseTerms<T> terms,
        TimeProvider time,
        ILogger logger,
        CancellationToken stopping
    )
    {
        (Record, name, this.records, this.terms, this.time) = (record, terms.Read(record).Holder, records, terms, time);
        this.logger = logger;
        expiry = new(GetTimeLeft(terms.Read(record).End), time);
        ending = CancellationTokenSource.CreateLinkedTokenSource(stopping, expiry.Token);
        renewal = RenewAsync();
    }

    /// <summary>The record as its holder last changed it.</summary>
    public T Record { get; private set; }

    /// <summary>Ends when the work is cancelled, the process stops, or the lease is about to expire.</summary>
    public CancellationToken Token => ending.Token;

    /// <exception cref="OperationCanceledException">The work was cancelled, or another process has it.</exception>
    public async Task ChangeAsync(Func<T, T> change) => Record = await WriteAsync(change);

    public async ValueTask DisposeAsync()
    {
        await ending.CancelAsync();
        await renewal;
        using var timeout = new CancellationTokenSource(RenewalInterval, time);
        // If this fails, the lease ends by itself.
        Task release = records.ChangeAsync(
            Record.Id,
            record => IsOwn(record) ? terms.Write(record, null, time.Now()) : record,
            timeout.Token
        );
        await release.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        ending.Dispose();
        expiry.Dispose();
    }

    private bool IsOwn(T record) => terms.Read(record).Holder == name;

    private async Task<T> WriteAsync(Func<T, T> change)
    {
        var isOwn = false;
        var stored = await records.ChangeAsync(
            Record.Id,
            record =>
                (isOwn = IsOwn(record) && terms.IsWanted(record))
                    ? terms.Write(change(record), name, time.Now() + terms.Duration)
                    : record,
            Token
        );
        if (isOwn && stored is not null)
        {
            Extend(terms.Read(stored).End);
            return stored;
        }
        await ending.CancelAsync();
        throw new OperationCanceledException(Token);
    }

    // A renewal and a change may return in either order, and the earlier one must not shorten the lease.
    private void Extend(DateTimeOffset end)
    {
        lock (extending)
        {
            if (end <= latestEnd)
                return;
            latestEnd = end;
            expiry.CancelAfter(GetTimeLeft(end));
        }
    }

    // The last fifth lets the work end, and covers a difference between the clocks of two processes.
    private TimeSpan GetTimeLeft(DateTimeOffset end)
    {
        var left = end - terms.Duration / 5 - time.Now();
        return left > TimeSpan.Zero ? left : TimeSpan.Zero;
    }

    private async Task RenewAsync()
    {
        Exception? failure = null;
        while (!ending.IsCancellationRequested)
        {
            var attempt = RenewOnceAsync();
            await attempt.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!attempt.IsCanceled)
                failure = attempt.Exception?.InnerException;
        }
        if (expiry.IsCancellationRequested)
            Log.Lost(logger, records.Schema.Name, Record.Id, failure);

        async Task RenewOnceAsync()
        {
            await Task.Delay(RenewalInterval, time, Token);
            await WriteAsync(record => record);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Stopped the work on {Collection} {Id}, because its lease could not be renewed"
        )]
        public static partial void Lost(ILogger logger, string collection, string id, Exception? exception);
    }
}
