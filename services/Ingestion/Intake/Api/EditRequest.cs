using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Articles;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// A client's request to change single members: a merge patch with four more members, <c>note</c> (the reason, for
/// the desk), <c>time</c> (when to make the change), <c>mergesPlans</c> and <c>replaces</c> (the id of a plan).
/// </summary>
internal sealed record EditRequest(JsonObject Patch, string? Note, DateTimeOffset? Time, bool MergesPlans)
{
    private const int MaxPlanId = 64;

    private static readonly string[] TextFields = ["note", "time", "replaces"];

    // A patch with the same member twice is ambiguous.
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false, MaxDepth = 32 };

    /// <inheritdoc cref="ArticleEdit.Replaces"/>
    public string? Replaces { get; init; }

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
        if (replaces is not null && (replaces.Length is 0 or > MaxPlanId || !replaces.All(char.IsAsciiLetterOrDigit)))
            return new Problem($"replaces: give the id of a plan, up to {MaxPlanId} letters and digits.").At(
                "replaces"
            );
        patch.Remove("replaces");
        patch.Remove("mergesPlans");
        patch.Remove("note");
        patch.Remove("time");
        if (ArticleNotes.CheckReason(note) is { } tooLong)
            return tooLong;
        if (time is null)
            return new EditRequest(patch, note, null, mergesPlans) { Replaces = replaces };
        return WallTime.Parse(time, zone) is { } parsed
            ? new EditRequest(patch, note, parsed, mergesPlans) { Replaces = replaces }
            : new Problem("time: give an RFC 3339 time, for example 2026-05-03T12:00:00Z.");
    }
}
