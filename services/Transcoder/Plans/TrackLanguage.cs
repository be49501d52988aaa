using System.Globalization;

namespace Broadsheet.Transcoder.Plans;

/// <summary>Converts the three letters of ISO 639-2, which containers use, to a BCP 47 tag.</summary>
internal static class TrackLanguage
{
    // These languages have a second, bibliographic code, which Matroska and broadcasters prefer.
    private const string Bibliographic =
        "alb:sq arm:hy baq:eu bur:my chi:zh cze:cs dut:nl fre:fr geo:ka ger:de gre:el ice:is mac:mk mao:mi may:ms "
        + "per:fa rum:ro slo:sk tib:bo wel:cy";

    private static readonly Dictionary<string, string> Tags = ListTags();

    /// <summary>Null if the language is undetermined, or the text is no code.</summary>
    public static string? ToTag(string? code)
    {
        var letters = code?.Split('-')[0].ToLowerInvariant();
        if (letters is not { Length: 2 or 3 } or "und" || !letters.All(char.IsAsciiLetter))
            return null;
        return Tags.GetValueOrDefault(letters, letters);
    }

    private static Dictionary<string, string> ListTags()
    {
        var tags = Bibliographic.Split(' ').ToDictionary(pair => pair[..3], pair => pair[4..]);
        foreach (var culture in CultureInfo.GetCultures(CultureTypes.NeutralCultures))
            tags.TryAdd(culture.ThreeLetterISOLanguageName, culture.TwoLetterISOLanguageName);
        return tags;
    }
}
