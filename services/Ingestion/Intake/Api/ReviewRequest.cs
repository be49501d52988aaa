using System.Text.Json;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>A decision on an item in review.</summary>
internal sealed record ReviewRequest
{
    /// <summary>Time of the release. Without it the item appears now, or when its own embargo ends.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>The reason for the decision, which only editors see; truncated to 1,000 characters.</summary>
    public string? Reason { get; init; }

    /// <summary>Another name of <c>reason</c>, as in <c>PATCH</c>.</summary>
    public string? Note { get; init; }

    /// <summary>For a release: a merge patch as for <c>PATCH</c>. Readers never get the item without it.</summary>
    public JsonElement? Changes { get; init; }

    /// <summary>For a release: an id that the article's <c>changeIds</c> will have, as for <c>PATCH</c>.</summary>
    public string? ChangeId { get; init; }

    /// <summary>The <c>review.tag</c> that was read. The response is 412 if another version has come since.</summary>
    public string? Tag { get; init; }

    internal bool ChangesOnlyAccess() =>
        Changes is not { ValueKind: JsonValueKind.Object } fields
        || fields.EnumerateObject().All(field => field.NameEquals("restrictedTo"));
}
