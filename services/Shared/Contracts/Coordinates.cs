using System.Text.RegularExpressions;

namespace Broadsheet.Contracts;

/// <summary>Recognises the positions that drones and recorders write where people write words.</summary>
public static partial class Coordinates
{
    // Enough for the line of camera settings with which a drone begins each cue.
    private const int SearchedLength = 2_000;

    /// <summary>Whether a text has two numbers with four decimals or more close to each other.</summary>
    public static bool AreIn(string text) => Pair().IsMatch(text.AsSpan(0, Math.Min(text.Length, SearchedLength)));

    /// <summary>Whether most cues of a subtitle track are positions. A speaker may quote one.</summary>
    public static bool AreLoggedIn(IReadOnlyCollection<string> cues) => 2 * cues.Count(AreIn) > cues.Count;

    [GeneratedRegex(
        @"[0-9]\.[0-9]{4,20}[^0-9]{1,20}[0-9]{1,3}\.[0-9]{4}",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Pair();
}
