using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// An article's video and audio as links, each video with its poster. Feed readers and mail programs remove players. A
/// recording that is not ready is left out.
/// </summary>
internal static class FeedPlayers
{
    /// <summary>Replaces the places of recordings in the article's text.</summary>
    public static string ReplacePlaced(SiteOptions site, Article article, string body) =>
        PlacedRecordings.Replace(body, link =>
        {
            if (
                article.Videos.FirstOrDefault(one => PlacedRecordings.Matches(link, one.Address, one.MediaId)) is
                { } video
            )
                return Write(site, article, video).ToString();
            if (ChannelView.Find(site, link) is { } channel)
                return WriteLink(site.AddressOf(channel.GetPath(site)), channel.Name, null, SafeHtml.None).ToString();
            var audio = article.Audio.FirstOrDefault(one => PlacedRecordings.Matches(link, one.Address, one.MediaId));
            return audio is null ? null : Write(site, article, audio).ToString();
        });

    /// <summary>The recordings that have no place in the text.</summary>
    public static SafeHtml WriteLoose(SiteOptions site, Article article)
    {
        var videos = article.Videos.Where(video =>
            !PlacedRecordings.Contains(article.Body, video.Address, video.MediaId)
        );
        var audio = article.Audio.Where(file => !PlacedRecordings.Contains(article.Body, file.Address, file.MediaId));
        return SafeHtml.Join([
            .. videos.Select(video => Write(site, article, video)),
            .. audio.Select(file => Write(site, article, file)),
        ]);
    }

    private static SafeHtml Write(SiteOptions site, Article article, Video video)
    {
        if (SafeUrl.RequireHttp(video.Address) is not { } url)
            return SafeHtml.None;
        var words = video.Title ?? video.Caption ?? Presentation.Create(article, site).Headline;
        var poster = PictureView.FindPoster(video);
        var picture = SafeHtml.If(PictureView.HasOwnCopy(poster), () =>
            SafeHtml.Format(
                $"<a href=\"{url}\"><img src=\"{PictureUrls.Find(site, poster!)!.Address}\" alt=\"{words}\"></a><br>"
            )
        );
        return WriteLink(url, words, video.Credit, picture);
    }

    private static SafeHtml Write(SiteOptions site, Article article, AudioFile audio)
    {
        if (SafeUrl.RequireHttp(audio.Address) is not { } url)
            return SafeHtml.None;
        var words = audio.Title ?? audio.Caption ?? Presentation.Create(article, site).Headline;
        return WriteLink(url, words, audio.Credit, SafeHtml.None);
    }

    private static SafeHtml WriteLink(string url, string words, string? credit, SafeHtml picture)
    {
        var by = credit is null ? "" : $" ({credit})";
        return SafeHtml.Format($"\n<p>{picture}▶ <a href=\"{url}\">{words}</a>{by}</p>");
    }
}
