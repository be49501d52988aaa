namespace Broadsheet.Contracts;

/// <summary>Subtitles that were read from a file.</summary>
/// <param name="Text">The subtitles as WebVTT, for <c>text</c> in a video's <c>captions</c>.</param>
/// <param name="Cues">Number of subtitles that were read, each with its start and end.</param>
/// <param name="UnreadLines">
/// The lines of the file, from 1, whose cues were left out because their times are wrong.
/// </param>
public sealed record Subtitles(string Text, int Cues, IReadOnlyList<int> UnreadLines)
{
    private const int MaxNamedLines = 10;

    /// <summary>The code page in which a file that is not Unicode was read, such as <c>windows-1256</c>.</summary>
    public string? CodePage { get; init; }

    /// <summary>A sentence about the cues that were left out; absent if there are none.</summary>
    public string? Notice =>
        UnreadLines.Count == 0
            ? null
            : $"Left out {UnreadLines.Count} cue(s) whose times are wrong. "
                + $"Correct line {string.Join(", ", UnreadLines.Take(MaxNamedLines))}.";
}
