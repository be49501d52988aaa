using Broadsheet.Contracts;
using Broadsheet.Site;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Points uploaded recordings to the file that readers should play, at the site's present URL. An article has the URL
/// of the day it was written, which for an imported archive is often that of a trial site.
/// </summary>
internal static class RecordingUrls
{
    public static Article Apply(SiteOptions site, Article article)
    {
        if (article.Videos.Count + article.Audio.Count == 0)
            return article;
        return article with
        {
            Videos = [.. article.Videos.Select(ToVideo)],
            Audio = [.. article.Audio.Select(ToAudio)],
        };

        Video ToVideo(Video video) =>
            video with
            {
                Address = FindUrl(video.Address, video.MediaId, video.Playback),
                Type = video.Playback?.Type ?? video.Type,
                Size = video.Playback?.Size ?? video.Size,
                Duration = video.Playback?.Duration ?? video.Duration,
                Width = video.Playback?.Width ?? video.Width,
                Height = video.Playback?.Height ?? video.Height,
            };

        AudioFile ToAudio(AudioFile audio) =>
            audio with
            {
                Address = FindUrl(audio.Address, audio.MediaId, audio.Playback),
                Type = audio.Playback?.Type ?? audio.Type,
                Size = audio.Playback?.Size ?? audio.Size,
                Duration = audio.Playback?.Duration ?? audio.Duration,
            };

        // A recording that is not ready has no URL, so every feed leaves it out.
        string FindUrl(string url, string? id, Playback? playback)
        {
            if (playback is not null)
                return playback.IsReady ? site.AddressOf(playback.Path) : "";
            return id is null ? url : site.AddressOf(new Uri(url).AbsolutePath);
        }
    }
}
