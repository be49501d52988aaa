using System.Text.RegularExpressions;

namespace Broadsheet.Contracts;

/// <summary>Recognises the positions that drones and recorders write where people write words.</summary>
public static partial class Coordinates
{
    // Enough for the line of camera settings with which a drone begins each cue.
    private const int SearchedLength = 2_000;

    private const string Decimals = @"[0-9]\.[0-9]{4,20}[^0-9]{1,20}[0-9]{1,3}\.[0-9]{4}";
    private const string Nmea = "[0-9],[NS],[0-9.]{5,20},[EW]";
    private const string DegreesAndMinutes = "[0-9] ?(?:[°º]|deg) ?[0-9.]{1,10}['′’]";

    /// <summary>Whether a text has a position: in decimal degrees, with minutes, or as NMEA 0183 writes it.</summary>
    public static bool AreIn(string text) => Pair().IsMatch(text.AsSpan(0, Math.Min(text.Length, SearchedLength)));

    /// <summary>Whether a cue has a position, and is no sentence that quotes one or that has exchange rates.</summary>
    public static bool IsReading(string cue) => AreIn(cue) && !RunningWords().IsMatch(cue);

    [GeneratedRegex(
        $"{Decimals}|{Nmea}|{DegreesAndMinutes}.{{0,30}}{DegreesAndMinutes}",
        RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Pair();

    [GeneratedRegex(@"(?: [\p{Ll}\p{Lo}]{2,30}){3}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex RunningWords();
}
