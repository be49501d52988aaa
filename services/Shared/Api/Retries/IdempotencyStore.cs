using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Api.Retries;

/// <summary>Keeps the uses of idempotency keys and their responses, for all processes of a service.</summary>
internal sealed class IdempotencyStore(
    DocumentCollection<IdempotencyRecord> records,
    DocumentCollection<StoredResponse> responses,
    SqliteDatabase? sqlite,
    TimeProvider time,
    ILogger<IdempotencyStore> logger
)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(24);

    // After a crash, a repetition waits this long.
    private static readonly LeaseTerms<IdempotencyRecord> Terms = new(
        TimeSpan.FromSeconds(15),
        record => (record.Holder, record.LeaseEnd),
        (record, holder, end) => record with { Holder = holder, LeaseEnd = end }
    );

    public static void Add(IServiceCollection services, string service)
    {
        services.AddDocuments(service, IdempotencyRecord.Schema);
        services.AddDocuments(service, StoredResponse.Schema);
        services.AddSingleton(provider => new IdempotencyStore(
            provider.GetRequiredService<DocumentCollection<IdempotencyRecord>>(),
            provider.GetRequiredService<DocumentCollection<StoredResponse>>(),
            provider.GetKeyedService<SqliteDatabase>(service),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<IdempotencyStore>>()
        ));
    }

    /// <summary>
    /// Begins an attempt, unless the key has another fingerprint, a response or a running attempt. Returns the record,
    /// and the lease if the attempt has begun.
    /// </summary>
    public async Task<(IdempotencyRecord Record, RecordLease<IdempotencyRecord>? Lease)> ClaimAsync(
        string id,
        string fingerprint,
        CancellationToken cancellation
    )
    {
        var holder = IdempotencyRecord.CreateRandomId();
        var now = time.Now();
        // Not cancelled with the request, which would leave a claim that nobody holds.
        var record = (await records.UpsertAsync(id, Claim, CancellationToken.None))!;
        return (record, record.Holder == holder ? new(record, records, Terms, time, logger, cancellation) : null);

        IdempotencyRecord Claim(IdempotencyRecord? known)
        {
            if (known is null || known.Created <= now - Lifetime)
                return Lease(new(id, fingerprint, now, IdempotencyRecord.CreateRandomId()));
            var isRunning = known.Holder is not null && StoredTimes.IsLeased(known.LeaseEnd, Terms.Duration, now);
            if (isRunning || known.Status is not null || known.Fingerprint != fingerprint)
                return known;
            return Lease(known with { WasInterrupted = true });
        }

        IdempotencyRecord Lease(IdempotencyRecord free) => Terms.Write(free, holder, now + Terms.Duration);
    }

    /// <summary>Records the success of an attempt.</summary>
    public async Task CompleteAsync(StoredResponse response, int status, string? bodyHash)
    {
        await responses.SetAsync(response, CancellationToken.None);
        await records.ChangeAsync(
            response.Id,
            known => known with { Status = status, BodyHash = bodyHash, Holder = null },
            CancellationToken.None
        );
    }

    /// <summary>Frees the key of a request that has changed nothing.</summary>
    public Task ForgetAsync(string id) => records.RemoveAsync(id, CancellationToken.None);

    public Task<StoredResponse?> FindResponseAsync(string id, CancellationToken cancellation) =>
        responses.FindAsync(id, cancellation);

    /// <summary>Removes the responses up to a time, or all. Their keys still prevent a second run.</summary>
    public async Task RemoveResponsesAsync(DateTimeOffset? until, CancellationToken cancellation)
    {
        if (!await responses.AnyAsync(cancellation))
            return;
        await responses.RemoveAsync(StoredResponse.ByCreated.AtMost(until ?? DateTimeOffset.MaxValue), cancellation);
        sqlite?.EmptyLog();
    }

    public async Task RemoveExpiredAsync(CancellationToken cancellation)
    {
        var end = time.Now() - Lifetime;
        await records.RemoveAsync(IdempotencyRecord.ByCreated.AtMost(end), cancellation);
        await responses.RemoveAsync(StoredResponse.ByCreated.AtMost(end), cancellation);
    }
}
