using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>
/// Reads captions in WebVTT (w3.org/TR/webvtt1), SubRip or ASS, and writes plain WebVTT: times, positions and words.
/// Styles, notes and numbers are left out. Reading the result again changes nothing.
/// </summary>
public static class CaptionParser
{
    /// <summary>Longest result in characters: about two hours of speech.</summary>
    public const int MaxLength = 200_000;

    /// <summary>
    /// Largest file in bytes or characters. Styles and embedded fonts make it larger than its result.
    /// </summary>
    public const int MaxFileLength = 4_000_000;

    /// <summary>The answer to a longer text.</summary>
    public static readonly Problem TooLong = new(
        "The subtitles have more than 200,000 characters, which is about two hours of speech. Split the video.",
        413
    );

    // Spaces, byte order marks of joined files, and the marks of direction that editors put before numbers.
    private static readonly char[] Invisible = [.. " \t\u00A0\0\u001A\uFEFF\u200B\u200E\u200F\u202A\u202B\u202C"];

    /// <summary>Whether a file of this media type can be read.</summary>
    public static bool IsSupported(string? mediaType) =>
        mediaType?.Split(';')[0].Trim().ToLowerInvariant()
            is "text/vtt"
                or "text/srt"
                or "application/srt"
                or "application/x-subrip"
                or "text/x-ssa"
                or "text/x-ass";

    /// <summary>The captions as WebVTT; null if the text is longer than allowed or has no captions.</summary>
    public static string? ToWebVtt(string? text) => text is null ? null : Read(text).Value?.Text;

    /// <summary>Reads a file's text. Status 413: it is too long. Status 422: it has no cue.</summary>
    public static Result<Subtitles> Read(string text)
    {
        if (text.Length > MaxFileLength)
            return TooLong;
        // A file that was converted twice has two carriage returns in each line break.
        var lines = text.Replace("\r\r\n", "\n").ReplaceLineEndings("\n").Split('\n').Select(Trim).ToArray();
        var unread = new List<int>();
        var read = AssReader.Detect(lines) ? AssReader.Read(lines, unread) : SubRipReader.Read(lines, unread);
        var cues = read.Where(cue => cue.Lines.Count > 0).ToLookup(cue => cue.End > cue.Start);
        unread.AddRange(cues[false].Select(cue => cue.Line));
        if (!cues.Contains(true))
            return new Problem("The file has no subtitles with times. Save it as SRT, WebVTT or ASS.", 422);
        var result = "WEBVTT\n" + string.Concat(cues[true].OrderBy(cue => cue.Start).Select(cue => cue.ToWebVtt()));
        return result.Length > MaxLength ? TooLong : new Subtitles(result, cues[true].Count(), [.. unread.Order()]);
    }

    // In a line of words, the marks of direction keep the punctuation on its side.
    private static string Trim(string line) =>
        line.Any(char.IsLetter) ? line.Trim().Trim('\uFEFF', '\0', '\u001A') : line.Trim().Trim(Invisible);
}
