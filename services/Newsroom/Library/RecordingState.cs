using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Library;

/// <summary>A video or audio file of the library, as the editor and the library's pages follow it.</summary>
/// <param name="Path">The file to play; null until it is ready.</param>
/// <param name="PosterUrl">A frame of it; null if it has none.</param>
/// <param name="State">The state of its conversion; null if none is pending.</param>
/// <param name="Percent">The progress of that.</param>
/// <param name="Message">The state and any fault, in the person's language.</param>
internal sealed record RecordingState(
    string? Path,
    string? PosterUrl,
    ConversionState? State,
    int Percent,
    string Message
)
{
    /// <summary>The parts that readers do not get, in the person's language.</summary>
    public IReadOnlyList<string> Omissions { get; init; } = [];

    /// <summary>The embedded subtitles that can be added to an article.</summary>
    public IReadOnlyList<RecordingTrack> Subtitles { get; init; } = [];

    public static RecordingState Create(MediaItem item, UiText text)
    {
        var conversion = item.Conversion;
        var state = conversion is null ? "" : text["media.conversion." + conversion.State] + ".";
        var fault = conversion?.Fault is { } known ? text["media.fault." + known] : "";
        if (conversion?.MissingAbility is { } ability)
            fault = text["media.fault.MissingAbility", ability];
        return new(
            item.Playback is { IsReady: false } ? null : item.Playback?.Path ?? new Uri(item.Url).AbsolutePath,
            item.Playback?.Poster is null ? null : item.GetPageUrl() + "/preview",
            conversion?.State,
            conversion?.Percent ?? 0,
            $"{state} {fault}".Trim()
        )
        {
            Omissions = DescribeOmissions(item.Omissions, text),
            Subtitles = item.Source?.Subtitles ?? [],
        };
    }

    /// <summary>One sentence for each kind.</summary>
    public static List<string> DescribeOmissions(IReadOnlyList<Omission>? omissions, UiText text) =>
        [.. (omissions ?? []).Select(omission => text["media.omission." + omission.Kind]).Distinct()];
}
