using System.Globalization;
using System.Text.Json;

namespace Broadsheet.Social.Networks;

/// <summary>Reads a network's response by paths such as <c>result.message_id</c>.</summary>
internal static class ResponseFields
{
    public static JsonElement FindField(this JsonElement json, string path)
    {
        foreach (var name in path.Split('.'))
            if (json.ValueKind != JsonValueKind.Object || !json.TryGetProperty(name, out json))
                return default;
        return json;
    }

    public static string? FindText(this JsonElement json, string path) =>
        json.FindField(path).ToString() is { Length: > 0 } text ? text : null;

    public static string GetText(this JsonElement json, string path) => json.FindText(path) ?? throw Lacks(path);

    /// <summary>Pages link to it, so it must not have another scheme.</summary>
    public static string GetUrl(this JsonElement json, string path) =>
        PostText.IsLink(json.GetText(path)) ? json.GetText(path) : throw Lacks(path);

    public static DateTimeOffset GetTime(this JsonElement json, string path) =>
        DateTimeOffset.TryParse(json.GetText(path), CultureInfo.InvariantCulture, out var time)
            ? time
            : throw Lacks(path);

    public static IEnumerable<JsonElement> GetItems(this JsonElement json) =>
        json.ValueKind == JsonValueKind.Array ? json.EnumerateArray() : throw Lacks("list");

    private static NetworkException Lacks(string path) =>
        new(NetworkFault.Unknown, $"The server's response has no {path}.");
}
