using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Reads the cues of SubRip and WebVTT. It goes by the lines with times and not by empty lines, which files that people
/// have edited lack between cues and have within them.
/// </summary>
internal static partial class SubRipReader
{
    /// <param name="lines">The trimmed lines of the file.</param>
    /// <param name="unread">Gets the number of each line whose times cannot be read.</param>
    public static List<Cue> Read(string[] lines, List<int> unread)
    {
        var isWebVtt = lines.FirstOrDefault(line => line != "")?.StartsWith("WEBVTT", StringComparison.Ordinal) == true;
        var cues = new List<Cue>();
        Cue? cue = null;
        var isComment = false;
        foreach (var (index, line) in lines.Index())
        {
            var isBlockStart = index == 0 || lines[index - 1] == "";
            if (isBlockStart)
                isComment = isWebVtt && Comment().IsMatch(line);
            if (ReadTiming(line, index + 1) is { } next)
            {
                cues.Add(next);
                cue = next;
                isComment = false;
            }
            else if (isComment || line == "")
                continue;
            else if (BrokenTiming().IsMatch(line))
            {
                unread.Add(index + 1);
                cue = null;
            }
            else if (cue is not null && !IsName(lines, index, cue, isWebVtt))
                CueSyntax.AddText(cue, line);
        }
        return cues;
    }

    // The line before the times numbers or names a cue. A number that is a cue's only line is its text.
    private static bool IsName(string[] lines, int index, Cue previous, bool isWebVtt)
    {
        var isBlockStart = lines[index - 1] == "";
        var isNumber = lines[index].All(char.IsDigit);
        var next = index + 1;
        // Some converters double every line break.
        while (isNumber && isBlockStart && previous.Lines.Count > 0 && next < lines.Length && lines[next] == "")
            next++;
        if (next == lines.Length || !(Timing().IsMatch(lines[next]) || BrokenTiming().IsMatch(lines[next])))
            return false;
        return isBlockStart ? isNumber || isWebVtt : isNumber && previous.Lines.Count > 0;
    }

    private static Cue? ReadTiming(string line, int number)
    {
        if (Timing().Match(line) is not { Success: true, Groups: var groups })
            return null;
        var start = groups["start"].Value;
        return new(number, CueSyntax.ReadTime(start)!.Value, CueSyntax.ReadTime(groups["end"].Value)!.Value)
        {
            OmitsHours = start.Count(':') == 1,
            Settings = string.Concat(Setting().Matches(groups["rest"].Value).Select(setting => " " + setting.Value)),
        };
    }

    // Word processors turn the arrow's hyphens into a dash. The rest has settings or coordinates, which have colons.
    [GeneratedRegex(
        $@"^(?<start>{CueSyntax.TimePattern})\s{{0,9}}(?:[-–—]{{1,3}} ?>|→)\s{{0,9}}(?<end>{CueSyntax.TimePattern})"
            + @"(?<rest>(?:\s{1,9}\w{1,20}:\S{1,100}){0,20})$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Timing();

    [GeneratedRegex(
        @"^-?\w{1,4}:\w{1,2}[:.,]\w.{0,20}(?:->|\d:\d\d[:.,]\d)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex BrokenTiming();

    [GeneratedRegex(@"\b(?:line|position|align|size|vertical):[\w.%,-]+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Setting();

    [GeneratedRegex(@"^(?:WEBVTT|NOTE|STYLE|REGION)(?:\s|$)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Comment();
}
