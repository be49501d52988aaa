using Broadsheet.Contracts;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// Spares an idle job most of its queries. If nothing becomes due soon, it asks again only after that time, or after a
/// write of this process. Work is late only if another process has added it and then stopped.
/// </summary>
/// <param name="records">The collection with the job's work.</param>
/// <param name="selectDue">Selects the records that are due by a time.</param>
/// <param name="time">The clock.</param>
public sealed class DueWatch<T>(
    DocumentCollection<T> records,
    Func<DateTimeOffset, DocumentQuery<T>> selectDue,
    TimeProvider time
)
    where T : class, IDocument
{
    private static readonly TimeSpan Horizon = TimeSpan.FromSeconds(15);

    private volatile Rest? rest;

    public async Task<bool> MayBeDueAsync(CancellationToken cancellation)
    {
        var writes = records.Writes;
        var now = time.Now();
        if (rest is { } current && current.Writes == writes && (now - current.Since).Duration() < Horizon)
            return false;

        var due = await records.ListAsync(selectDue(now + Horizon) with { Limit = 1 }, cancellation);
        rest = due.Count == 0 ? new(writes, now) : null;
        return due.Count > 0;
    }

    private sealed record Rest(long Writes, DateTimeOffset Since);
}
