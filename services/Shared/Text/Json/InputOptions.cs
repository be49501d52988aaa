using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Text.Json;

/// <summary>
/// The JSON options for input of clients. A time without an offset is in the publication's zone, not in the server's,
/// and a number is an enum value only if the enum has it. Times and whole numbers are read as databases and scripts
/// write them.
/// </summary>
internal static class InputOptions
{
    private const int MaxTimeLength = 100;

    private static readonly char[] NotInDate = [' ', '-', '/', '.', ','];
    private static readonly ConcurrentDictionary<string, JsonSerializerOptions> ByZone = new();

    public static JsonSerializerOptions GetForZone(TimeZoneInfo zone) => ByZone.GetOrAdd(zone.Id, _ => new(
                JsonDefaults.Options
            )
            {
                Converters = { new ZonedTimeConverter(zone), new WholeNumberConverter(), new EnumConverterFactory() },
                // The second of two values could lift what the first one holds back.
                AllowDuplicateProperties = false,
            });

    private sealed class ZonedTimeConverter(TimeZoneInfo zone) : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) =>
            reader.TryGetDateTime(out var exact) && exact.Kind != DateTimeKind.Unspecified
                ? reader.GetDateTimeOffset()
                : Parse(reader.GetString()!) ?? throw new JsonException();

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value);

        private DateTimeOffset? Parse(string text)
        {
            // Without its year and its day, a date would be completed by a guess.
            var numbers =
                text.Length > MaxTimeLength ? [] : text.Split(NotInDate, StringSplitOptions.RemoveEmptyEntries);
            if (
                !numbers.Any(part => part.Length == 4 && part.All(char.IsAsciiDigit))
                || numbers.Count(part => !part.Contains(':') || part.Contains('T', StringComparison.OrdinalIgnoreCase))
                    < 3
            )
                return null;
            text = text.Trim().ToUpperInvariant();
            // Go writes "+0000 UTC", Ruby and BigQuery write "UTC".
            text = text.Replace("+0000 UTC", "Z", StringComparison.Ordinal)
                .Replace("UTC", "GMT", StringComparison.Ordinal);
            return WallTime.Parse(text, zone);
        }
    }

    // Spreadsheets and data frames write 4 as 4.0.
    private sealed class WholeNumberConverter : JsonConverter<int>
    {
        public override int Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            (
                reader.TokenType == JsonTokenType.String
                    ? decimal.TryParse(
                        reader.GetString(),
                        NumberStyles.Integer,
                        CultureInfo.InvariantCulture,
                        out var number
                    )
                    : reader.TryGetDecimal(out number)
            )
            && decimal.IsInteger(number)
            && number is >= int.MinValue and <= int.MaxValue
                ? (int)number
                : throw new JsonException();

        public override void Write(Utf8JsonWriter writer, int value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(value);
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
