using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Api.Retries;

/// <summary>The response for the repetitions of a request.</summary>
/// <param name="Id">That of its <see cref="IdempotencyRecord"/>.</param>
/// <param name="Created">Time at which it was sent first.</param>
/// <param name="Headers">The headers that describe it, by name.</param>
/// <param name="Body">Its JSON; null if it gave a secret or is too long.</param>
internal sealed record StoredResponse(
    string Id,
    DateTimeOffset Created,
    Dictionary<string, string> Headers,
    string? Body
) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<StoredResponse, DateTimeOffset> ByCreated = new(response => response.Created);

    public static readonly DocumentSchema<StoredResponse> Schema = new("storedResponses", [ByCreated])
    {
        Holds = HeldData.Article | HeldData.Picture | HeldData.Person,
        RetentionReason = "Nothing stays: each erasure removes all responses that the API keeps for retries.",
        IsBackedUp = false,
    };
}
