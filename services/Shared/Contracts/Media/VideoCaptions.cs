namespace Broadsheet.Contracts;

/// <summary>Adds the texts of captions to videos that name them by address, and removes them.</summary>
public static class VideoCaptions
{
    /// <summary>The fetched texts of all captions, by their addresses.</summary>
    public static Dictionary<string, string> FindFetched(IEnumerable<Video> videos) =>
        videos
            .SelectMany(video => video.Captions ?? [])
            .Where(track => track is { Address: not null, Text: not null })
            .DistinctBy(track => track.Address)
            .ToDictionary(track => track.Address!, track => track.Text!);

    /// <summary>The video with the texts that it lacks.</summary>
    public static Video AddTexts(Video video, IReadOnlyDictionary<string, string> texts) =>
        Change(video, track =>
            track is { Text: null, Address: { } address } ? texts.GetValueOrDefault(address) : track.Text
        );

    /// <summary>The video without the texts that were fetched.</summary>
    public static Video RemoveFetched(Video video) => Change(video, track => track.Address is null ? track.Text : null);

    private static Video Change(Video video, Func<CaptionTrack, string?> text) =>
        video.Captions is not { } tracks
            ? video
            : video with
            {
                Captions = [.. tracks.Select(track => track with { Text = text(track) })],
            };
}
