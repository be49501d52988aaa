using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// Declares the time of a record's next attempt. One that was set while the clock was ahead would wait for that date,
/// so a job makes it due.
/// </summary>
/// <param name="SelectAfter">Selects the records whose next attempt is after a time.</param>
/// <param name="MakeDue">Returns the record as due at a time, or itself if it has a reason to wait that long.</param>
public sealed record RetryTime<T>(
    Func<DateTimeOffset, DocumentQuery<T>> SelectAfter,
    Func<T, DateTimeOffset, T> MakeDue
)
    where T : class, IDocument
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    /// <summary>Adds the job for a collection. <c>AddDocuments</c> does this by itself.</summary>
    public void AddJob(IServiceCollection services, string name, Func<IServiceProvider, DocumentCollection<T>> open) =>
        services.AddJob<IServiceProvider>(
            new($"retries-{name}", Interval) { FirstPause = Interval },
            (provider, stopping) =>
                RewindAsync(open(provider), provider.GetRequiredService<TimeProvider>().Now(), stopping)
        );

    private async Task RewindAsync(DocumentCollection<T> records, DateTimeOffset now, CancellationToken stopping)
    {
        var distant = await records.ListAsync(SelectAfter(now + StoredTimes.LongestBackoff), stopping);
        foreach (var record in distant.Where(record => !ReferenceEquals(MakeDue(record, now), record)))
            await records.ChangeAsync(
                record.Id,
                known => IsSame(known, record) ? MakeDue(known, now) : known,
                stopping
            );
    }

    // Another process may have made it due, and begun or finished the attempt.
    private static bool IsSame(T known, T listed) =>
        JsonSerializer.Serialize(known, JsonDefaults.Options) == JsonSerializer.Serialize(listed, JsonDefaults.Options);
}
