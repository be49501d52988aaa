using System.Text.Json;
using System.Text.Unicode;
using Broadsheet.Contracts;

namespace Broadsheet.Text.Json;

/// <summary>Reads JSON that clients send.</summary>
public static class JsonInput
{
    /// <summary>The limit of a request's body, and of a file with one article.</summary>
    public const int MaxBytes = 5_000_000;

    /// <summary>
    /// Reads a value. An unknown field or an unreadable value is a problem, which names its place and the remedy.
    /// </summary>
    /// <param name="json">The JSON.</param>
    /// <param name="zone">The zone of times without an offset; by default UTC.</param>
    /// <param name="ignored">Gets the paths of read-only fields, see <see cref="SentBackAttribute"/>.</param>
    public static Result<T> Parse<T>(ReadOnlyMemory<byte> json, TimeZoneInfo? zone = null, List<string>? ignored = null)
        where T : class
    {
        json = json.Span.StartsWith("\uFEFF"u8) ? json[3..] : json;
        var parsed = Deserialize<T>(json.Span, zone ?? TimeZoneInfo.Utc);
        if (!parsed.Ok)
            return parsed;
        using var document = JsonDocument.Parse(json);
        return RequestFields.Check(typeof(T), document.RootElement, ignored) ?? parsed;
    }

    private static Result<T> Deserialize<T>(ReadOnlySpan<byte> json, TimeZoneInfo zone)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, InputOptions.GetForZone(zone)) is { } value
                ? value
                : new Problem("The body is null. Send a JSON object.");
        }
        catch (JsonException exception)
        {
            if (!Utf8.IsValid(json) || json is [0, ..] or [_, 0, ..])
                return new Problem("The JSON is not in UTF-8. Save it as UTF-8 and send it again.");
            if (IsTooDeep(json))
                return new Problem(
                    $"The body is nested deeper than {MaxDepth} levels, which no article needs. Check brackets there."
                );
            if (DescribeOtherForm(json.TrimStart(" \t\r\n"u8)) is { } form && exception.Path is not { Length: > 2 })
                return new Problem(form);
            var position = exception.LineNumber is { } line
                ? $" (line {line + 1}, byte {exception.BytePositionInLine + 1})"
                : "";
            return exception.Path is { Length: > 2 } path
                ? new Problem($"{path[2..]}: the value cannot be read{position}. {DescribeExpected(exception)}")
                : new Problem(
                    $"The body is not the JSON object that is expected{position}. "
                        + "Check brackets, quotes and commas there. JSON has no comments, and no comma before } or ]."
                );
        }
    }

    /// <summary>Whether a line opens or closes a block of code in Markdown. No JSON has such a line.</summary>
    public static bool HasFence(ReadOnlySpan<byte> json) => json.StartsWith("```"u8) || json.IndexOf("\n```"u8) >= 0;

    private static string? DescribeOtherForm(ReadOnlySpan<byte> json) =>
        HasFence(json) ? "The JSON is in a Markdown fence. Remove the lines with ``` and all text outside them."
        : json is [(byte)'[', ..]
            ? "This is a JSON array, but a JSON object in { } is expected. "
                + "Send several articles as NDJSON: one object on each line, without [ ] and commas between them."
        : null;

    private static int MaxDepth => JsonDefaults.Options.MaxDepth;

    private static bool IsTooDeep(ReadOnlySpan<byte> json)
    {
        var reader = new Utf8JsonReader(
            json,
            new JsonReaderOptions
            {
                MaxDepth = 2 * MaxDepth,
                AllowTrailingCommas = true,
                CommentHandling = JsonCommentHandling.Skip,
            }
        );
        try
        {
            while (reader.Read())
                if (reader.CurrentDepth >= MaxDepth)
                    return true;
        }
        catch (JsonException)
        {
            // The JSON is malformed before it is too deep.
        }
        return false;
    }

    private static string DescribeExpected(JsonException exception) =>
        exception.Message.Contains("DateTimeOffset", StringComparison.Ordinal)
            ? "Give a time that exists as RFC 3339 writes it, for example 2026-05-03T12:00:00Z."
        : exception.Message.StartsWith("Duplicate", StringComparison.Ordinal) ? "Give the field only once."
        : exception.Message.Contains("Int32", StringComparison.Ordinal) ? "Give a whole number."
        : "The API's description at /api/openapi.json says what it must be.";
}
