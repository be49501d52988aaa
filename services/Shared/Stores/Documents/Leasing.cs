using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.Logging;
using MongoDB.Driver;

namespace Broadsheet.Stores.Documents;

/// <summary>Takes leases.</summary>
public static class Leasing
{
    private static readonly LeaseTerms<JobLease> JobTerms = new(
        TimeSpan.FromSeconds(30),
        job => (job.Holder, job.End),
        (job, holder, end) => job with { Holder = holder, End = end }
    );

    /// <summary>Takes the lease of a record if it has ended. Null if it has not, or the record is gone.</summary>
    public static async Task<RecordLease<T>?> TryLeaseAsync<T>(
        this DocumentCollection<T> records,
        string id,
        LeaseTerms<T> terms,
        TimeProvider time,
        ILogger logger,
        CancellationToken stopping
    )
        where T : class, IDocument
    {
        var (name, now) = (Guid.NewGuid().ToString("N"), time.Now());
        var stored = await records.ChangeAsync(
            id,
            record =>
                StoredTimes.IsLeased(terms.Read(record).End, terms.Duration, now)
                    ? record
                    : terms.Write(record, name, now + terms.Duration),
            stopping
        );
        return stored is not null && terms.Read(stored).Holder == name
            ? new(stored, records, terms, time, logger, stopping)
            : null;
    }

    /// <summary>Keeps the leases of a service's exclusive jobs in its database.</summary>
    internal static ExclusiveRun CreateExclusiveRun(IMongoDatabase database, TimeProvider time, ILogger logger)
    {
        var leases = new MongoDocumentCollection<JobLease>(database, new("jobLeases") { IsBackedUp = false });
        return async (job, work, stopping) =>
        {
            await leases.UpsertAsync(job, known => known ?? new(job, null, DateTimeOffset.UnixEpoch), stopping);
            await using var lease = await leases.TryLeaseAsync(job, JobTerms, time, logger, stopping);
            if (lease is not null)
                await work(lease.Token);
            return lease is not null;
        };
    }

    internal sealed record JobLease(string Id, string? Holder, DateTimeOffset End) : ExtensibleRecord, IDocument;
}
