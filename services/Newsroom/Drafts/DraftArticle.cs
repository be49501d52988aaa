using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>
/// Reads and compares the content of a draft: an article in the API's JSON. It may be incomplete or invalid, so that
/// saving never fails on it. The article API judges it at publication.
/// </summary>
internal static class DraftArticle
{
    /// <summary>The section of an article that names none.</summary>
    public const string DefaultSectionPath = "news";

    /// <summary>The names of the fields of <see cref="DraftContent"/>.</summary>
    public static readonly IReadOnlyList<string> Fields =
    [
        .. JsonSerializerOptions.Web.GetTypeInfo<DraftContent>().Properties.Select(property => property.Name),
    ];

    /// <summary>The fields that a duplicate and a translation do not take.</summary>
    public static readonly IReadOnlyList<string> OwnFields =
    [
        "slug",
        "story",
        "source",
        "urgency",
        "metaTitle",
        "metaDescription",
        "canonicalUrl",
        "translationOf",
        "unpublishAt",
        "relatedIds",
    ];

    private const int MaxBlankLength = 2_000;

    private static readonly string[] ContentFields =
    [
        "headline",
        "standfirst",
        "body",
        "pictures",
        "videos",
        "audio",
        "keyPoints",
    ];

    public static JsonObject Parse(string json) => JsonNode.Parse(json)!.AsObject();

    /// <summary>The <see cref="Fields"/> of an article as JSON, in a fixed order and without empty ones.</summary>
    public static string Serialize(JsonObject article) =>
        new JsonObject(
            Fields
                .Where(name => !IsEmpty(article[name]))
                .Select(name => KeyValuePair.Create(name, CopyField(article, name)))
        ).ToJsonString(JsonDefaults.Options);

    /// <summary>Whether a content has no words and no media, as that of a new article.</summary>
    public static bool IsBlank(string json) =>
        json.Length < MaxBlankLength && !ContentFields.Any(Parse(json).ContainsKey);

    /// <summary>The value of a node if it is a string, otherwise null.</summary>
    public static string? GetText(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue(out string? text) ? text : null;

    /// <summary>The names of the section, the outermost first; empty if there is none.</summary>
    public static string[] GetSection(JsonObject article) =>
        [
            .. (
                article["section"] is JsonArray names
                    ? names.Select(GetText).OfType<string>()
                    : GetText(article["section"])?.Split('/') ?? []
            )
                .Select(name => name.Trim())
                .Where(name => name.Length > 0),
        ];

    /// <summary>The article that a content translates; null if it names none, or names it wrongly.</summary>
    public static OriginalLink? GetOriginal(JsonObject article) =>
        article["translationOf"] is JsonObject link
        && GetText(link["id"]) is { Length: 16 } id
        && id.All(char.IsAsciiLetterOrDigit)
        && link["version"] is JsonValue value
        && value.TryGetValue(out int version)
            ? new() { Id = id, Version = version }
            : null;

    /// <summary>The words and fields in which two contents differ.</summary>
    public static VersionDifference Compare(string from, string to, CancellationToken cancellation)
    {
        var (before, comparer) = (Parse(from), new TextComparer(cancellation));
        var words = comparer.Compare(ToLines(before), ToLines(Parse(to)));
        var fields = CreatePatch(from, to)
            .ExceptBy(["headline", "standfirst", "body"], field => field.Key)
            .Select(field => new MemberChange(field.Key, before[field.Key]?.DeepClone(), field.Value?.DeepClone()));
        return new(0, 0, words, [.. fields], comparer.IsCoarse);
    }

    /// <summary>The plain text, with a line for each block.</summary>
    public static string ToLines(JsonObject article) =>
        TextComparer.ToLines(
            GetText(article["headline"]),
            GetText(article["standfirst"]),
            GetText(article["body"]) ?? ""
        );

    public static IEnumerable<JsonObject> GetPictures(JsonObject article) =>
        (article["pictures"] as JsonArray)?.OfType<JsonObject>() ?? [];

    /// <summary>The merge patch (RFC 7396) that turns one content into another.</summary>
    public static JsonObject CreatePatch(string from, string to)
    {
        var (before, after) = (Parse(from), Parse(to));
        return new(
            Fields
                .Where(name => !JsonNode.DeepEquals(before[name], after[name]))
                .Select(name => KeyValuePair.Create(name, after[name]?.DeepClone()))
        );
    }

    /// <summary>A hash for each of the <see cref="Fields"/>.</summary>
    public static Dictionary<string, string> Hash(JsonObject article) =>
        Fields.ToDictionary(
            name => name,
            name =>
                Convert.ToHexStringLower(
                    SHA256.HashData(Encoding.UTF8.GetBytes(CopyField(article, name)?.ToJsonString() ?? "")),
                    0,
                    8
                )
        );

    // Storage changes the playback of a recording when its conversion ends. That is no edit, and so no conflict.
    private static JsonNode? CopyField(JsonObject article, string name)
    {
        var value = article[name]?.DeepClone();
        if (name is "videos" or "audio" && value is JsonArray recordings)
            foreach (var recording in recordings.OfType<JsonObject>())
                recording.Remove("playback");
        return value;
    }

    private static bool IsEmpty(JsonNode? value) => value is null or JsonArray { Count: 0 } || GetText(value) is "";
}
