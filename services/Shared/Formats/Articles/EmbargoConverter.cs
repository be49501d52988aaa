using System.Text.Json;
using System.Text.Json.Serialization;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Articles;

/// <summary>
/// Reads the end of an embargo by the rule that holds for agencies too (<see cref="EmbargoParser"/>): a date or a time
/// without a zone never ends it early.
/// </summary>
public sealed class EmbargoConverter : JsonConverter<DateTimeOffset>
{
    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType != JsonTokenType.String ? throw new JsonException()
        : reader.TryGetDateTime(out var exact) && exact.Kind != DateTimeKind.Unspecified ? reader.GetDateTimeOffset()
        : EmbargoParser.Parse(reader.GetString()!) is { } end ? end
        : throw new JsonException();

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value);
}
