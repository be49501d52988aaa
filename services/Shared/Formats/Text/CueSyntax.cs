using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>The times and the inline markup that SubRip, WebVTT and ASS have in common.</summary>
internal static partial class CueSyntax
{
    /// <summary>A time, with optional hours and fraction. Some programs put a colon before the milliseconds.</summary>
    public const string TimePattern = @"(?:\d{1,4}:)?\d{1,2}:\d{1,2}(?:[.,٫،]\d{1,9}|:\d{3})?";

    /// <summary>Reads a time in any script's digits; null if it is none.</summary>
    public static TimeSpan? ReadTime(string text)
    {
        if (Time().Match(text) is not { Success: true } time)
            return null;
        var fraction = time.Groups["fraction"].Value;
        var milliseconds = ReadNumber(fraction.PadRight(3, '0')[..3]);
        return new(0, Read("hours"), Read("minutes"), Read("seconds"), milliseconds);

        int Read(string group) => ReadNumber(time.Groups[group].Value);
    }

    /// <summary>
    /// Adds a line to a cue. Signs that are no markup of WebVTT are escaped, or players would hide words.
    /// </summary>
    public static void AddText(Cue cue, string line)
    {
        if (cue.Settings == "" && TopPosition().IsMatch(line))
            cue.Settings = " line:0";
        var text = Markup().Replace(line, ToWebVtt);
        cue.Lines.AddRange(text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
    }

    private static string ToWebVtt(Match markup)
    {
        if (markup.Groups["kept"].Success)
            return markup.Value;
        if (markup.Groups["emphasis"].Success)
            return markup.Value.ToLowerInvariant();
        if (markup.Groups["break"].Success)
            return "\n";
        return markup.Value switch
        {
            "<" => "&lt;",
            "&" => "&amp;",
            "-->" => "--&gt;",
            _ => "",
        };
    }

    private static int ReadNumber(string digits) =>
        digits.Aggregate(0, (number, digit) => number * 10 + (int)char.GetNumericValue(digit));

    [GeneratedRegex(
        @"^(?:(?<hours>\d{1,4}):)?(?<minutes>\d{1,2}):(?<seconds>\d{1,2})"
            + @"(?:[.,٫،](?<fraction>\d{1,9})|:(?<fraction>\d{3}))?$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Time();

    // Subtitlers move a cue up with this ASS code, also in SubRip, where it would cover a name on the screen.
    [GeneratedRegex(@"\{[^{}]{0,200}\\an[789]", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex TopPosition();

    // The tags and entities of WebVTT, those of SubRip, ASS codes, and last the signs that need escaping.
    [GeneratedRegex(
        """
            (?<kept> </?(?:[ibuc]|ruby|rt|v|lang)(?:\.[\w.-]{1,100})?> | <(?:v|lang)(?:\.[\w.-]{1,100})?\ [^<>]{1,100}>
                | <[\d:]{5,10}\.\d{3}> | &(?:[a-zA-Z]{2,10}|\#\d{1,7}|\#x[0-9a-fA-F]{1,6}); )
            | (?<emphasis> </?[IBU]> )
            | (?<break> (?i:<br\ ?/?>) )
            | (?i:<font\ [^<>=]{1,20}=[^<>]{0,200}> | </?(?:font|s)>) | \{\\[^{}]{0,500}\}
            | < | & | -->
            """,
        RegexOptions.IgnorePatternWhitespace,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Markup();
}
