using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Syndication.Tv;

/// <summary>A video of an article, with the data that TV feeds need.</summary>
internal sealed record TvVideo
{
    /// <summary>Name of the list of all articles with a video.</summary>
    public const string List = "videos:";

    /// <summary>Permanent id: the article's id, followed by the position for its second and later videos.</summary>
    public required string Id { get; init; }

    /// <summary>The article that contains it.</summary>
    public Article Article => Story.Article;

    public required Presentation Story { get; init; }

    public required Video Video { get; init; }

    /// <summary>Absolute address of the file or stream.</summary>
    public required string Address { get; init; }

    public required VideoFormat Format { get; init; }

    /// <summary>Absolute address of a still picture: the video's, else the article's, else the publication's.</summary>
    public required string Poster { get; init; }

    /// <summary>Its captions, those in the article's language first.</summary>
    public required IReadOnlyList<CaptionFile> Captions { get; init; }

    /// <summary>Title of the video, else the article's headline.</summary>
    public string Title => Video.Title is { Length: > 0 } title ? Story.Mark(title) : Story.Headline;

    /// <summary>Description in at most 200 characters.</summary>
    public string ShortDescription =>
        BodyView.Truncate(First(Story.Retraction, Video.Caption, Article.Standfirst, Story.Headline), 200);

    /// <summary>Description in at most 500 characters; null if it is the same as the short one.</summary>
    public string? LongDescription =>
        BodyView.Truncate(
            First(
                Story.Retraction,
                string.Join(
                    ' ',
                    new[] { Video.Caption, Article.Standfirst }
                        .Where(text => !string.IsNullOrWhiteSpace(text))
                        .Distinct()
                ),
                Story.Headline
            ),
            500
        )
            is var text
        && text != ShortDescription
            ? text
            : null;

    /// <summary>Duration in whole seconds; 0 if it is unknown.</summary>
    public int Seconds => Video.Duration is { } seconds ? (int)Math.Ceiling(seconds) : 0;

    /// <summary>The stream adapts its quality to the connection.</summary>
    public bool IsAdaptive => Format is VideoFormat.Hls or VideoFormat.Dash;

    /// <summary><c>HD</c>, <c>FHD</c> or <c>UHD</c> by the shorter side; HD if that is unknown.</summary>
    public string Quality =>
        Math.Min(Video.Height ?? 0, Video.Width ?? int.MaxValue) switch
        {
            >= 2160 => "UHD",
            >= 1080 => "FHD",
            _ => "HD",
        };

    /// <summary>
    /// Kilobits per second, required for files that do not adapt. No video states it, so it is the usual rate for the
    /// height, from Roku's table of recommended encodings. Players use it to choose between several files, and there is
    /// only one.
    /// </summary>
    public int Bitrate =>
        Video.Height switch
        {
            >= 2160 => 15_000,
            >= 1080 => 5_800,
            >= 720 => 3_500,
            _ => 2_000,
        };

    /// <summary>Sections and topics of at most twenty characters.</summary>
    public IEnumerable<string> Tags =>
        Article
            .Section.Concat(Article.Topics)
            .Where(tag => tag.Length is > 0 and <= 20)
            .Distinct(StringComparer.OrdinalIgnoreCase);

    /// <summary>The videos of an article that TV sets can play.</summary>
    public static IEnumerable<TvVideo> ListPlayable(BroadcastScope scope, Article article)
    {
        foreach (var (place, video) in article.Videos.Index())
            if (SafeUrl.RequireHttp(video.Address) is { } address && FindFormat(video) is { } playing)
                yield return new TvVideo
                {
                    Id = place == 0 ? article.Id : $"{article.Id}-{place + 1}",
                    Story = Presentation.Create(article, scope.Site),
                    Video = video,
                    Address = scope.Move(address),
                    Format = playing,
                    Poster = scope.Move(PictureUrls.FindPoster(scope.Site, article, video) ?? scope.DefaultPoster),
                    Captions = CaptionFile.List(article, place),
                };
    }

    private static VideoFormat? FindFormat(Video video) =>
        MediaTypes.FindForVideo(video)?.ToLowerInvariant() switch
        {
            "application/x-mpegurl" or "application/vnd.apple.mpegurl" or "audio/mpegurl" or "audio/x-mpegurl" =>
                VideoFormat.Hls,
            "application/dash+xml" => VideoFormat.Dash,
            "video/mp4" => VideoFormat.Mp4,
            "video/quicktime" => VideoFormat.Mov,
            "video/x-m4v" or "video/m4v" => VideoFormat.M4v,
            _ => null,
        };

    private static string First(params ReadOnlySpan<string?> texts)
    {
        foreach (var text in texts)
            if (!string.IsNullOrWhiteSpace(text))
                return text;
        return "";
    }
}
