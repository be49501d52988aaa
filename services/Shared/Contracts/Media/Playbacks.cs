namespace Broadsheet.Contracts;

/// <summary>Reads and sets the <see cref="Playback"/> of an article's uploaded recordings.</summary>
public static class Playbacks
{
    /// <summary>The ids of the article's uploaded video and audio files.</summary>
    public static List<string> ListIds(Article article) => [.. List(article).Select(one => one.Id).Distinct()];

    /// <summary>The playback that an article has for a recording.</summary>
    public static Playback? Find(Article? article, string id) =>
        article is null ? null : List(article).FirstOrDefault(one => one.Id == id).Playback;

    /// <summary>The article with the playback of each recording; the same object if it has them already.</summary>
    public static Article Set(Article article, Func<string, Playback?> find)
    {
        var videos = article.Videos.Select(video => video with { Playback = FindById(video.MediaId) }).ToList();
        var audio = article.Audio.Select(file => file with { Playback = FindById(file.MediaId) }).ToList();
        if (videos.SequenceEqual(article.Videos) && audio.SequenceEqual(article.Audio))
            return article;
        return article with { Videos = videos, Audio = audio };

        Playback? FindById(string? id) => id is null ? null : find(id);
    }

    private static IEnumerable<(string Id, Playback? Playback)> List(Article article) =>
        article
            .Videos.Select(video => (video.MediaId, video.Playback))
            .Concat(article.Audio.Select(file => (file.MediaId, file.Playback)))
            .Where(one => one.MediaId is not null)!;
}
