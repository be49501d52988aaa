using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary>Formats results for people and for programs.</summary>
internal static class Output
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    public static void WriteJson(JsonNode json) => Console.WriteLine(json.ToJsonString(Indented));

    /// <summary>Writes an object with the field names of the API.</summary>
    public static void WriteAsJson(object value) =>
        WriteJson(JsonSerializer.SerializeToNode(value, JsonDefaults.Options)!);

    /// <summary>A number with its noun, which gets an s unless the number is 1.</summary>
    public static string Count(long number, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{number:N0} {noun}{(number == 1 ? "" : "s")}");

    /// <summary>A time in UTC, as people write it.</summary>
    public static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
