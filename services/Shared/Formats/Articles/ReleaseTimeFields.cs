using System.Text.Json;

namespace Broadsheet.Formats.Articles;

/// <summary>Reads <c>publishAt</c> and <c>embargoUntil</c>, the names that other systems have for an embargo.</summary>
public static class ReleaseTimeFields
{
    // As seconds since 1970 this would be after the year 5000, so a larger number counts milliseconds.
    private const long MaxSeconds = 100_000_000_000;

    private static readonly JsonSerializerOptions Options = new() { Converters = { new EmbargoConverter() } };

    /// <summary>The request with the latest of its times as the embargo. An unreadable field stays unknown.</summary>
    public static ArticleRequest Apply(ArticleRequest sent)
    {
        foreach (var (name, value) in List(sent))
        {
            if (ReadTime(value) is not { } time)
                continue;

            sent = sent with
            {
                Embargo = sent.Embargo > time ? sent.Embargo : time,
                Unknown = sent.Unknown!.Where(field => field.Key != name).ToDictionary(),
            };
        }
        var ends = List(sent).ToDictionary(DescribeDoubt, field => AmbiguousTime.FindLatest(field.Value.ToString()));
        return ends.Count == 0 ? sent : sent with { DoubtEnds = ends };
    }

    /// <summary>The name of a field that holds content back beyond a time; null if there is none.</summary>
    public static string? FindLater(IEnumerable<KeyValuePair<string, JsonElement>> fields, DateTimeOffset time) =>
        fields
            .FirstOrDefault(field =>
                Fold(field.Key) is "publishat" or "embargountil" or "embargo" or "firstpublished"
                && ReadTime(field.Value) > time
            )
            .Key;

    /// <summary>The reason why an article with an unreadable field waits in review.</summary>
    public static string DescribeDoubt(KeyValuePair<string, JsonElement> field) =>
        $"The time in {field.Key} cannot be read.";

    /// <summary>The fields among the unknown ones that have a value.</summary>
    public static IEnumerable<KeyValuePair<string, JsonElement>> List(ArticleRequest sent) =>
        (sent.Unknown ?? []).Where(field =>
            Fold(field.Key) is "publishat" or "embargountil"
            && field.Value.ToString().Trim().ToLowerInvariant() is not ("" or "false" or "0" or "now")
            // MySQL, .NET and PHP write the years 0, 1 and -1 for no date.
            && field.Value.ToString().TrimStart('-') is not ['0', '0', '0', _, '-', ..]
        );

    private static string Fold(string name) => name.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant();

    private static DateTimeOffset? ReadTime(JsonElement value)
    {
        try
        {
            if (value.ValueKind != JsonValueKind.Number)
                return value.Deserialize<DateTimeOffset>(Options);

            var number = value.GetDouble();
            return DateTimeOffset.UnixEpoch.AddSeconds(number < MaxSeconds ? number : number / 1000);
        }
        catch (Exception exception) when (exception is JsonException or ArgumentOutOfRangeException)
        {
            return null;
        }
    }
}
