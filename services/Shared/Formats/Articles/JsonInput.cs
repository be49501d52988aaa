using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Articles;

/// <summary>Reads JSON that clients send.</summary>
public static class JsonInput
{
    /// <summary>Reads a value. The problem names the place in the JSON and the remedy.</summary>
    public static Result<T> Parse<T>(ReadOnlySpan<byte> json, TimeZoneInfo? zone = null)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, InputOptions.GetForZone(zone ?? TimeZoneInfo.Utc)) is { } value
                ? value
                : new Problem("The body is null. Send a JSON object.");
        }
        catch (JsonException exception)
        {
            if (IsTooDeep(json))
                return new Problem(
                    $"The body is nested deeper than {MaxDepth} levels, which no article needs. Check brackets there."
                );
            var position = exception.LineNumber is { } line
                ? $" (line {line + 1}, byte {exception.BytePositionInLine + 1})"
                : "";
            return exception.Path is { Length: > 2 } path
                ? new Problem($"{path[2..]}: the value cannot be read{position}. {DescribeExpected(exception)}")
                : new Problem(
                    $"The body is not the JSON object that is expected{position}. Check brackets, quotes and commas there."
                );
        }
    }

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
            : "The API's description at /api/openapi.json says what it must be.";
}
