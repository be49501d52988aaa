using System.Globalization;

namespace Broadsheet.Formats.Text;

/// <summary>The words that subtitles show for a span of time.</summary>
/// <param name="Line">The line of the file that has its times, from 1.</param>
/// <param name="Start">Its start.</param>
/// <param name="End">Its end.</param>
internal sealed record Cue(int Line, TimeSpan Start, TimeSpan End)
{
    /// <summary>Whether its times are written without hours, which WebVTT allows.</summary>
    public bool OmitsHours { get; init; }

    /// <summary>Its WebVTT settings, each after a space.</summary>
    public string Settings { get; set; } = "";

    /// <summary>Its lines as WebVTT cue text.</summary>
    public List<string> Lines { get; } = [];

    public string ToWebVtt() => $"\n{Format(Start)} --> {Format(End)}{Settings}\n{string.Join('\n', Lines)}\n";

    private string Format(TimeSpan time) =>
        OmitsHours && time.TotalHours < 1
            ? time.ToString(@"mm\:ss\.fff", CultureInfo.InvariantCulture)
            : string.Create(CultureInfo.InvariantCulture, $"{(int)time.TotalHours:00}:{time:mm\\:ss\\.fff}");
}
