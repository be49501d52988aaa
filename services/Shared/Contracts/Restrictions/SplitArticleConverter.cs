using System.Text.Json;
using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>
/// Writes an article split at its <see cref="Paywall"/>, and reads it whole. An earlier release that reads the same
/// JSON finds only the teaser.
/// </summary>
public sealed class SplitArticleConverter : JsonConverter<Article>
{
    public override Article Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Paywall.Join(JsonSerializer.Deserialize<Article>(ref reader, options)!);

    public override void Write(Utf8JsonWriter writer, Article value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, Paywall.Split(value), options);
}
