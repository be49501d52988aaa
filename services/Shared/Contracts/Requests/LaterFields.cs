using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Broadsheet.Contracts;

/// <summary>
/// The fields that parts of a request have gained since release 0.4. That release ignored their names, so clients may
/// send any value in them. A value that cannot be read counts as an unknown field.
/// </summary>
public static class LaterFields
{
    // The fields of 0.4. Add a new one only if ignoring it would show readers something that they must not see.
    private static readonly Dictionary<Type, string> StrictNames = new()
    {
        [typeof(Picture)] = "address mediaId caption credit alt width height colour focus chosenFocus",
        [typeof(FocalPoint)] = "x y",
        [typeof(Video)] = "address mediaId size type title caption poster still duration captions width height",
        [typeof(CaptionTrack)] = "address language text",
        [typeof(AudioFile)] = "address mediaId type title duration size",
        [typeof(OriginalLink)] = "id version",
    };

    /// <summary>Whether a property, named in camel case, is such a field.</summary>
    public static bool Contains(JsonPropertyInfo property) =>
        StrictNames.TryGetValue(property.DeclaringType, out var names) && !names.Split(' ').Contains(property.Name);

    /// <summary>The value as a type; null if it is null or cannot be read.</summary>
    public static object? ReadValue(JsonElement value, Type type)
    {
        try
        {
            return value.Deserialize(type, JsonDefaults.Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
