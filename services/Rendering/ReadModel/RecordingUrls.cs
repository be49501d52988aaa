using Broadsheet.Contracts;
using Broadsheet.Site;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Points uploaded recordings to the site's present URL. An article has the URL of the day it was written, which for an
/// imported archive is often that of a trial site.
/// </summary>
internal static class RecordingUrls
{
    public static Article Apply(SiteOptions site, Article article)
    {
        if (article.Videos.Count + article.Audio.Count == 0)
            return article;
        return article with
        {
            Videos = [.. article.Videos.Select(video => video with { Address = Move(video.Address, video.MediaId) })],
            Audio = [.. article.Audio.Select(audio => audio with { Address = Move(audio.Address, audio.MediaId) })],
        };

        string Move(string url, string? id) => id is null ? url : site.AddressOf(new Uri(url).AbsolutePath);
    }
}
