using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Api.Retries;

/// <summary>The use of one <c>Idempotency-Key</c>. It has only hashes and ids, so it outlasts an erasure.</summary>
/// <param name="Id">Hash of the caller, the path and the key.</param>
/// <param name="Fingerprint">Hash of the request, see <see cref="RequestFingerprint"/>.</param>
/// <param name="Created">Time of the first attempt.</param>
/// <param name="CreationId">The value of <see cref="Idempotency.CreateId"/>.</param>
internal sealed record IdempotencyRecord(string Id, string Fingerprint, DateTimeOffset Created, string CreationId)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentField<IdempotencyRecord, DateTimeOffset> ByCreated = new(record => record.Created);

    // A restored site has not done what the requests after its backup did.
    public static readonly DocumentSchema<IdempotencyRecord> Schema = new("idempotencyKeys", [ByCreated])
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };

    /// <summary>The attempt that is running; null if none is.</summary>
    public string? Holder { get; init; }

    public DateTimeOffset LeaseEnd { get; init; }

    /// <summary>Whether an earlier attempt ended without an outcome, and so may have done its work.</summary>
    public bool WasInterrupted { get; init; }

    /// <summary>The status of the successful response; null until there is one.</summary>
    public int? Status { get; init; }

    /// <summary>Hash of the whole body, if it was too long for the fingerprint.</summary>
    public string? BodyHash { get; init; }

    public static string CreateRandomId() => RandomNumberGenerator.GetHexString(32, lowercase: true);
}
