using System.Text.Json;

namespace Broadsheet.Contracts;

/// <summary>Recognises an unknown field of a request that must not be ignored.</summary>
public static class HidingField
{
    // The states of unpublished content in WordPress, Ghost, ninjs and this API.
    private static readonly string[] HiddenStates =
    [
        "draft",
        "pending",
        "private",
        "future",
        "trash",
        "scheduled",
        "withheld",
        "canceled",
        "withdrawn",
        "embargoed",
        "review",
        "unpublished",
        "hidden",
    ];

    /// <summary>Whether the sender of a field expects it to keep something from readers.</summary>
    public static bool Matches(KeyValuePair<string, JsonElement> field)
    {
        var value = field.Value.ToString().ToLowerInvariant();
        var isUnset = value is "" or "false";
        return field.Key.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant() switch
        {
            "draft" or "isdraft" or "embargo" => !isUnset && value != "0",
            "status" => HiddenStates.Contains(value),
            "published" or "ispublished" => value == "false",
            "visibility" => value is "private" or "hidden",
            "restrictedto" => !isUnset && value != "[]",
            _ => false,
        };
    }
}
