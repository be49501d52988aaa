using Broadsheet.Contracts;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// Spares an idle job most of its queries. If nothing becomes due soon, it asks again only after that time, or after a
/// write of this process. Work is late only if another process has added it and then stopped.
/// </summary>
/// <param name="records">The collection with the job's work.</param>
/// <param name="selectDue">Selects the records that are due by a time.</param>
/// <param name="time">The clock.</param>
/// <param name="isInUse">While it says false and no work waits for any time, only a write ends the rest.</param>
public sealed class DueWatch<T>(
    DocumentCollection<T> records,
    Func<DateTimeOffset, DocumentQuery<T>> selectDue,
    TimeProvider time,
    Func<bool>? isInUse = null
)
    where T : class, IDocument
{
    private static readonly TimeSpan Horizon = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan HorizonWhileUnused = TimeSpan.FromDays(3650);

    private volatile Rest? rest;

    public async Task<bool> MayBeDueAsync(CancellationToken cancellation)
    {
        var writes = records.Writes;
        var now = time.Now();
        var horizon = isInUse?.Invoke() == false ? HorizonWhileUnused : Horizon;
        if (
            rest is { } last
            && last.Writes == writes
            && last.Horizon == horizon
            && (now - last.Since).Duration() < horizon
        )
            return false;

        var due = await records.ListAsync(selectDue(now + horizon) with { Limit = 1 }, cancellation);
        rest = due.Count == 0 ? new(writes, now, horizon) : null;
        return due.Count > 0;
    }

    private sealed record Rest(long Writes, DateTimeOffset Since, TimeSpan Horizon);
}
