using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Articles;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// A client's request to change single members: a merge patch with five more members, <c>note</c> (the reason, for
/// the desk), <c>time</c> (when to make the change), <c>mergesPlans</c>, <c>replaces</c> (the id of a plan) and
/// <c>changeId</c>.
/// </summary>
internal sealed record EditRequest(JsonObject Patch, string? Note, DateTimeOffset? Time, bool MergesPlans)
{
    private const int MaxId = 64;

    private static readonly string[] TextFields = ["note", "time", "replaces", "changeId"];

    // A patch with the same member twice is ambiguous.
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false, MaxDepth = 32 };

    /// <inheritdoc cref="ArticleEdit.Replaces"/>
    public string? Replaces { get; init; }

    /// <inheritdoc cref="ArticleEdit.ChangeId"/>
    public string? ChangeId { get; init; }

    /// <summary>The fault of an id that a client has chosen; null if it has none, or is absent.</summary>
    public static Problem? CheckId(string field, string? id) =>
        id is null || (id.Length is > 0 and <= MaxId && id.All(char.IsAsciiLetterOrDigit))
            ? null
            : new Problem($"{field}: give an id of up to {MaxId} letters and digits.").At(field);

    /// <summary>
    /// Reads a body, or says what is wrong with it. A time without an offset is one of the given time zone.
    /// </summary>
    public static Result<EditRequest> Parse(byte[] body, TimeZoneInfo zone)
    {
        JsonNode? content;
        try
        {
            content = JsonNode.Parse(body, documentOptions: Strict);
            // Strings are decoded when they are first used, which fails for half a surrogate pair.
            _ = content?.ToJsonString();
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return new Problem($"The body is not the JSON object that is expected: {exception.Message}");
        }
        if (content is not JsonObject patch)
            return new Problem("Send a JSON object with the members to change.");
        if (
            Array.Find(TextFields, name => patch[name]?.GetValueKind() is not (null or JsonValueKind.String)) is
            { } other
        )
            return new Problem($"{other}: give a text in quotes.").At(other);
        var (note, time) = (patch["note"]?.ToString(), patch["time"]?.ToString());
        if (patch["mergesPlans"]?.GetValueKind() is not (null or JsonValueKind.True or JsonValueKind.False))
            return new Problem("mergesPlans: give true or false.");
        var mergesPlans = (bool?)patch["mergesPlans"] ?? false;
        var replaces = patch["replaces"]?.ToString();
        var changeId = patch["changeId"]?.ToString();
        if ((CheckId("replaces", replaces) ?? CheckId("changeId", changeId)) is { } badId)
            return badId;
        patch.Remove("changeId");
        patch.Remove("replaces");
        patch.Remove("mergesPlans");
        patch.Remove("note");
        patch.Remove("time");
        if (ArticleNotes.CheckReason(note) is { } tooLong)
            return tooLong;
        var request = new EditRequest(patch, note, null, mergesPlans) { Replaces = replaces, ChangeId = changeId };
        if (time is null)
            return request;
        return WallTime.Parse(time, zone) is { } parsed
            ? request with
            {
                Time = parsed,
            }
            : new Problem("time: give an RFC 3339 time, for example 2026-05-03T12:00:00Z.");
    }
}
