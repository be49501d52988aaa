using System.Net;
using System.Text.RegularExpressions;

namespace Broadsheet.Contracts;

/// <summary>
/// The videos and audio files that have a place in an article's text. The place is a paragraph with nothing but a link
/// to the file, whose words begin with "▶ ". Programs that know nothing of players can show that link.
/// </summary>
public static partial class PlacedRecordings
{
    /// <summary>
    /// Whether a link leads to a file. An upload is known by its id, because the site's URL may change.
    /// </summary>
    public static bool Matches(string link, string address, string? mediaId) =>
        mediaId is null ? link == address : Recording.FindId(GetPath(link)) == mediaId;

    /// <summary>Whether a cleaned body has a place for a file.</summary>
    public static bool Contains(string body, string address, string? mediaId) =>
        ListLinks(body).Any(link => Matches(link, address, mediaId));

    /// <summary>Replaces each place by the markup that a function returns for its link. Null leaves it.</summary>
    public static string Replace(string body, Func<string, string?> replace) =>
        body.Contains('▶', StringComparison.Ordinal)
            ? Place().Replace(body, place => replace(ReadLink(place)) ?? place.Value)
            : body;

    /// <summary>The id of the upload that a link leads to; null for any other link.</summary>
    public static string? FindId(string link) => Recording.FindId(GetPath(link));

    /// <summary>The body without the places whose only words are their host's name, for extracts and search.</summary>
    public static string RemoveUnnamed(string body) =>
        body.Contains('▶', StringComparison.Ordinal)
            ? Place().Replace(body, place => IsUnnamed(place) ? "" : place.Value)
            : body;

    /// <summary>
    /// Gives each of the site's uploads an entry with its id, so that kills and conversions reach it. The entry of one
    /// that only the text names leaves again with its place.
    /// </summary>
    /// <param name="article">The article.</param>
    /// <param name="isOwn">Whether a URL is one of this site.</param>
    public static Article AddUploads(Article article, Func<string, bool> isOwn)
    {
        var links = ListLinks(article.Body).ToList();
        if (links is [] && article is { Videos: [], Audio: [] })
            return article;
        var videos = article
            .Videos.Where(video => video.IsImplicit is null || IsPlaced(video.MediaId))
            .Select(video => video with { MediaId = video.MediaId ?? FindOwnId(video.Address) })
            .ToList();
        var audio = article
            .Audio.Where(file => file.IsImplicit is null || IsPlaced(file.MediaId))
            .Select(file => file with { MediaId = file.MediaId ?? FindOwnId(file.Address) })
            .ToList();
        foreach (var link in links)
        {
            var id = FindOwnId(link);
            if (id is null || videos.Exists(video => video.MediaId == id) || audio.Exists(file => file.MediaId == id))
                continue;
            if (GetPath(link).Split('/')[^1].Split('.') is ["audio", _] or [_, "m4a"])
                audio.Add(
                    new()
                    {
                        Address = link,
                        MediaId = id,
                        IsImplicit = true,
                    }
                );
            else
                videos.Add(
                    new()
                    {
                        Address = link,
                        MediaId = id,
                        IsImplicit = true,
                    }
                );
        }
        return article with { Videos = videos, Audio = audio };

        bool IsPlaced(string? id) => id is not null && links.Exists(link => FindId(link) == id);

        string? FindOwnId(string url) => FindId(url) is { } id && isOwn(url) ? id : null;
    }

    private static bool IsUnnamed(Match place) =>
        ReadLink(place).Contains(place.Groups["words"].Value + "/", StringComparison.Ordinal);

    private static IEnumerable<string> ListLinks(string body) =>
        body.Contains('▶', StringComparison.Ordinal) ? Place().Matches(body).Select(ReadLink) : [];

    private static string ReadLink(Match place) => WebUtility.HtmlDecode(place.Groups["link"].Value);

    // A player's URL may name a time to start at.
    private static string GetPath(string link) =>
        link[Math.Max(link.IndexOf("/media/", StringComparison.Ordinal), 0)..].Split('?', '#')[0];

    [GeneratedRegex(
        "<p(?: [^<>]*)?><a href=\"(?<link>[^\"]*)\"[^<>]*>▶ (?<words>[^<>]*)</a> ?</p>",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Place();
}
