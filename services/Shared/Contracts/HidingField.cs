using System.Text.Json;

namespace Broadsheet.Contracts;

/// <summary>Recognises an unknown field of a request that must not be ignored.</summary>
public static class HidingField
{
    /// <summary>Whether the sender of a field expects it to keep something from readers.</summary>
    public static bool Matches(KeyValuePair<string, JsonElement> field) =>
        field.Value.ValueKind is not (JsonValueKind.Null or JsonValueKind.False)
        && (field.Key.ToLowerInvariant(), field.Value.ToString().ToLowerInvariant())
            is
                ("draft" or "isdraft" or "embargo", not ("" or "0" or "false"))
                or
                ("status", not ("" or "published" or "publish" or "public"));
}
