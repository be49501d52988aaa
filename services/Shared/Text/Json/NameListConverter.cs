using System.Text.Json;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Text.Json;

/// <summary>Reads names from one string, a list of strings, or a list of objects with a name.</summary>
public sealed class NameListConverter : JsonConverter<IReadOnlyList<string>>
{
    public override IReadOnlyList<string> Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    )
    {
        if (reader.TokenType == JsonTokenType.String)
            return [reader.GetString()!];
        if (reader.TokenType != JsonTokenType.StartArray)
            throw new JsonException();
        var names = new List<string>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            names.Add(
                reader.TokenType switch
                {
                    JsonTokenType.String => reader.GetString()!,
                    JsonTokenType.StartObject => JsonSerializer.Deserialize<Byline>(ref reader, options)!.Name,
                    _ => throw new JsonException(),
                }
            );
        return names;
    }

    public override void Write(Utf8JsonWriter writer, IReadOnlyList<string> value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value, options);
}
