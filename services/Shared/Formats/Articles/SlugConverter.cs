using System.Text.Json;
using System.Text.Json.Serialization;

namespace Broadsheet.Formats.Articles;

/// <summary>Reads a slug that is no string as an unusable one, because earlier releases ignored it.</summary>
public sealed class SlugConverter : JsonConverter<string>
{
    public override string Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        JsonElement.ParseValue(ref reader) is { ValueKind: JsonValueKind.String } text ? text.GetString()! : "?";

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value);
}
