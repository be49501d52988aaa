using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Articles;

/// <summary>
/// The JSON options for input of clients. A time without an offset is in the publication's zone, not in the server's,
/// and a number is an enum value only if the enum has it.
/// </summary>
internal static class InputOptions
{
    private static readonly ConcurrentDictionary<string, JsonSerializerOptions> ByZone = new();

    public static JsonSerializerOptions GetForZone(TimeZoneInfo zone) =>
        ByZone.GetOrAdd(zone.Id, _ =>
            new(JsonDefaults.Options) { Converters = { new ZonedTimeConverter(zone), new EnumConverterFactory() } }
        );

    private sealed class ZonedTimeConverter(TimeZoneInfo zone) : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) =>
            reader.GetDateTime().Kind == DateTimeKind.Unspecified
                ? WallTime.Parse(reader.GetString()!, zone) ?? throw new JsonException()
                : reader.GetDateTimeOffset();

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value);
    }

    private sealed class EnumConverterFactory : JsonConverterFactory
    {
        public override bool CanConvert(Type typeToConvert) => typeToConvert.IsEnum;

        public override JsonConverter? CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
            (JsonConverter?)Activator.CreateInstance(typeof(DefinedEnumConverter<>).MakeGenericType(typeToConvert));
    }

    private sealed class DefinedEnumConverter<T> : JsonConverter<T>
        where T : struct, Enum
    {
        private readonly JsonConverter<T> usual = (JsonConverter<T>)JsonDefaults.Options.GetConverter(typeof(T));

        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            usual.Read(ref reader, typeToConvert, options) is var value && Enum.IsDefined(value)
                ? value
                : throw new JsonException();

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            usual.Write(writer, value, options);
    }
}
