using Broadsheet.Contracts;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// The right of one process to work on a record. It is renewed until it is disposed. If the process dies, the lease
/// ends and another process continues the work.
/// </summary>
public sealed class RecordLease<T> : IAsyncDisposable
    where T : class, IDocument
{
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(2);

    private readonly DocumentCollection<T> records;
    private readonly LeaseTerms<T> terms;
    private readonly TimeProvider time;
    private readonly CancellationTokenSource ending;
    private readonly Task renewal;
    private readonly string? name;

    /// <summary>Keeps the lease that the stored record names.</summary>
    public RecordLease(
        T record,
        DocumentCollection<T> records,
        LeaseTerms<T> terms,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        (Record, name, this.records, this.terms, this.time) = (record, terms.Read(record).Holder, records, terms, time);
        ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        renewal = RenewAsync();
    }

    /// <summary>The record as its holder last changed it.</summary>
    public T Record { get; private set; }

    /// <summary>Ends when the work is cancelled, another process takes it, or this one stops.</summary>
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
            return stored;
        await ending.CancelAsync();
        throw new OperationCanceledException(Token);
    }

    private async Task RenewAsync()
    {
        while (!ending.IsCancellationRequested)
            // The holder meets and reports an outage of the database itself.
            await RenewOnceAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task RenewOnceAsync()
        {
            await Task.Delay(RenewalInterval, time, Token);
            await WriteAsync(record => record);
        }
    }
}
