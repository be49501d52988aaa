using System.Text.Json;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>Finds the flaws of a ninjs item by which a part of its article would be lost.</summary>
internal static class NinjsValidator
{
    private static readonly HashSet<string> Types =
    [
        "text",
        // The BBC's name for a text.
        "story",
        "audio",
        "video",
        "picture",
        "graphic",
        "composite",
        "component",
        "event",
        "planning",
    ];

    /// <summary>The first flaw because of which a part of the article could be lost; null if there is none.</summary>
    public static string? FindFatalFlaw(LenientJsonObject item)
    {
        if (new[] { "uri", "guid", "_id" }.All(name => item.Kind(name) != JsonValueKind.String))
            return "uri: every ninjs item needs one, as text; the same uri is the same article.";
        foreach (
            var name in new[]
            {
                "headline",
                "title",
                "byline",
                "by",
                "profile",
                "located",
                "ednote",
                "edNote",
                "usageterms",
                "usageTerms",
                "firstcreated",
                "firstCreated",
                "versioncreated",
                "versionCreated",
                "language",
                "expires",
                "contentcreated",
                "contentCreated",
            }
        )
            if (item.Kind(name) is not (JsonValueKind.Undefined or JsonValueKind.String))
                return $"{name}: give a text.";
        foreach (
            var name in new[]
            {
                "headlines",
                "bodies",
                "descriptions",
                "subjects",
                "subject",
                "people",
                "person",
                "genre",
                "genres",
                "altIds",
                "infosource",
                "infosources",
                "infoSources",
            }
        )
            if (item.Kind(name) is not (JsonValueKind.Undefined or JsonValueKind.Array))
                return $"{name}: give a list.";

        return item.Text("type") is { } type && !Types.Contains(type)
            ? $"type: “{PlainText.Truncate(type, 40)}” is none of {string.Join(", ", Types)}."
            : null;
    }
}
