using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;

namespace Broadsheet.Rendering.Views;

/// <summary>A video, post, map or chart that another site gives away for showing in articles.</summary>
/// <param name="Provider">Name of the site.</param>
/// <param name="Address">Its page there, for readers.</param>
/// <param name="Frame">
/// The address for an <c>iframe</c>. Its host and path have no characters with a meaning in a
/// Content-Security-Policy.
/// </param>
internal sealed record Embed(string Provider, string Address, string Frame)
{
    private const int MaxId = 80;

    /// <summary>The id at the provider, by which its still picture is found; null if there is none.</summary>
    public string? Id { get; init; }

    /// <summary>A text rather than a film: it needs more height than width.</summary>
    public bool IsPost { get; init; }

    /// <summary>A chart or a document: it needs height too, and may say how much.</summary>
    public bool IsTall { get; init; }

    /// <summary>The source that a Content-Security-Policy must allow.</summary>
    public string Source { get; init; } = new Uri(Frame).GetLeftPart(UriPartial.Path);

    /// <summary>The frame at an address of one of the hosts that the publication has added; otherwise null.</summary>
    public static Embed? Find(string address, IEnumerable<string> hosts) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri)
        && uri is { Scheme: "https", IsDefaultPort: true, UserInfo: "" }
        && hosts.Contains(uri.IdnHost, StringComparer.OrdinalIgnoreCase)
            ? new(uri.Host, uri.AbsoluteUri, uri.AbsoluteUri) { IsTall = true, Source = $"https://{uri.IdnHost}/" }
            : null;

    /// <summary>
    /// Recognises an address, of the page or of the frame. Null for all sites that are not known here: their frames are
    /// never shown.
    /// </summary>
    public static Embed? Find(string? address)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var uri) || uri.Scheme is not ("http" or "https"))
            return null;
        var host = uri.IdnHost;
        foreach (var prefix in new[] { "www.", "m.", "mobile." })
            host = host.StartsWith(prefix, StringComparison.Ordinal) ? host[prefix.Length..] : host;
        var path = uri.AbsolutePath.Split('/', StringSplitOptions.RemoveEmptyEntries);
        return (host, path) switch
        {
            ("youtube.com", ["playlist"])
            or ("youtube.com" or "youtube-nocookie.com", ["embed"] or ["embed", "videoseries"]) => YouTubePlaylist(uri),
            ("youtube.com" or "youtube-nocookie.com", ["embed", "live_stream"]) => YouTubeLive(Query("channel")),
            ("youtube.com", ["channel", var channel, "live"]) => YouTubeLive(channel),
            ("youtube.com", ["watch", ..]) => YouTube(Query("v"), uri),
            ("youtube.com" or "youtube-nocookie.com", ["embed" or "shorts" or "live" or "v", var id]) => YouTube(
                id,
                uri
            ),
            ("youtu.be", [var id]) => YouTube(id, uri),
            ("vimeo.com", [var id]) when IsNumber(id) => Vimeo(id, Query("h"), uri),
            ("vimeo.com", [var id, var key]) when IsNumber(id) && key.All(char.IsAsciiHexDigit) => Vimeo(id, key, uri),
            ("player.vimeo.com", ["video", var id]) when IsNumber(id) => Vimeo(id, Query("h"), uri),
            ("dailymotion.com", [.., "video", var id]) => Dailymotion(id, uri),
            ("dai.ly", [var id]) => Dailymotion(id, uri),
            ("geo.dailymotion.com", [..]) => Dailymotion(Query("video"), uri),
            ("aparat.com", ["v", var id]) => Aparat(id, uri),
            ("aparat.com", ["video", "video", "embed", "videohash", var id, ..]) => Aparat(id, uri),
            ("open.spotify.com", [.., var kind, var id]) when IsId(kind) && IsId(id) => new(
                "Spotify",
                Build($"https://open.spotify.com/{kind}/{id}", ("t", FindStart(uri))),
                Build($"https://open.spotify.com/embed/{kind}/{id}", ("t", FindStart(uri)))
            ),
            ("w.soundcloud.com", ["player", ..]) when FindPage("url") is { } page => new(
                "SoundCloud",
                page,
                "https://w.soundcloud.com/player/" + uri.Query
            ),
            ("google.com", ["maps", "embed"]) => new(
                "Google Maps",
                FindPlace(Query("pb")) ?? "https://www.google.com/maps",
                "https://www.google.com/maps/embed" + uri.Query
            ),
            ("openstreetmap.org", ["export", "embed.html"]) => new(
                "OpenStreetMap",
                "https://www.openstreetmap.org/" + uri.Query,
                "https://www.openstreetmap.org/export/embed.html" + uri.Query
            ),
            ("datawrapper.dwcdn.net", [var id, var version, ..]) when IsId(id) && IsNumber(version) => Chart(
                "Datawrapper",
                $"https://datawrapper.dwcdn.net/{id}/{version}/",
                uri
            ),
            ("datawrapper.dwcdn.net", [var id, ..]) when IsId(id) => Chart(
                "Datawrapper",
                $"https://datawrapper.dwcdn.net/{id}/",
                uri
            ),
            ("flo.uri.sh", [var kind, var id, "embed"]) when IsId(kind) && IsNumber(id) => Flourish(
                Chart("Flourish", $"https://flo.uri.sh/{kind}/{id}/embed", uri)
            ),
            ("x.com" or "twitter.com", [var name, "status", var id, ..]) when IsId(name) && IsNumber(id) => new(
                "X",
                $"https://x.com/{name}/status/{id}",
                $"https://platform.twitter.com/embed/Tweet.html?dnt=true&id={id}"
            )
            {
                IsPost = true,
            },
            ("bsky.app", ["profile", ['d', 'i', 'd', ':', 'p', 'l', 'c', ':', .. var did], "post", var id])
                when IsId(did) && IsId(id) => new(
                "Bluesky",
                $"https://bsky.app/profile/did:plc:{did}/post/{id}",
                $"https://embed.bsky.app/embed/did:plc:{did}/app.bsky.feed.post/{id}"
            )
            {
                IsPost = true,
            },
            ("instagram.com", [("p" or "reel" or "tv") and var kind, var id, ..]) when IsId(id) => new(
                "Instagram",
                Build($"https://www.instagram.com/{kind}/{id}/", Keep(uri, "img_index")),
                Build($"https://www.instagram.com/{kind}/{id}/embed/captioned/", Keep(uri, "img_index"))
            )
            {
                IsPost = true,
            },
            ("tiktok.com", [['@', .. var name], "video", var id]) when IsNumber(id) && IsId(name) => new(
                "TikTok",
                $"https://www.tiktok.com/@{name}/video/{id}",
                $"https://www.tiktok.com/embed/v2/{id}"
            )
            {
                IsPost = true,
            },
            ("t.me", [var channel, var id]) when IsId(channel) && IsNumber(id) => new(
                "Telegram",
                Build($"https://t.me/{channel}/{id}", Keep(uri, "comment")),
                Build($"https://t.me/{channel}/{id}?embed=1", Keep(uri, "comment"))
            )
            {
                IsPost = true,
            },
            ("facebook.com", ["plugins", ("post.php" or "video.php") and var plugin])
                when FindPage("href") is { } page => new(
                "Facebook",
                page,
                $"https://www.facebook.com/plugins/{plugin}{uri.Query}"
            )
            {
                IsPost = plugin == "post.php",
            },
            _ => null,
        };

        string? Query(string name) => FindParameter(uri.Query, name);

        // The page that a frame's address names. It must be one of the same provider, or the link would deceive.
        string? FindPage(string name) =>
            Uri.TryCreate(Query(name), UriKind.Absolute, out var page)
            && page.Scheme == "https"
            && ("." + page.IdnHost).EndsWith(
                "." + host.Replace("w.", "", StringComparison.Ordinal),
                StringComparison.Ordinal
            )
                ? page.AbsoluteUri
                : null;
    }

    // Without cookies until the video is played.
    private static Embed? YouTube(string? id, Uri uri) =>
        IsId(id)
            ? new(
                "YouTube",
                Build(
                    $"https://www.youtube.com/watch?v={id}",
                    Keep(uri, "list"),
                    Keep(uri, "index"),
                    ("t", FindStart(uri))
                ),
                Build(
                    $"https://www.youtube-nocookie.com/embed/{id}",
                    Keep(uri, "list"),
                    ("start", FindStart(uri)),
                    Keep(uri, "end"),
                    Keep(uri, "clip"),
                    Keep(uri, "clipt")
                )
            )
            {
                Id = id,
            }
            : null;

    private static Embed? YouTubePlaylist(Uri uri) =>
        Keep(uri, "list") is { Value: not null } list
            ? new(
                "YouTube",
                Build("https://www.youtube.com/playlist", list),
                Build(
                    "https://www.youtube-nocookie.com/embed/videoseries",
                    list,
                    Keep(uri, "index"),
                    ("start", FindStart(uri))
                )
            )
            : null;

    private static Embed? YouTubeLive(string? channel) =>
        IsId(channel)
            ? new(
                "YouTube",
                $"https://www.youtube.com/channel/{channel}/live",
                $"https://www.youtube-nocookie.com/embed/live_stream?channel={channel}"
            )
            : null;

    // An unlisted video plays only with its key.
    private static Embed Vimeo(string id, string? key, Uri uri)
    {
        key = IsId(key) ? key : null;
        var start = FindStart(uri) is { } seconds ? $"#t={seconds}s" : "";
        return new(
            "Vimeo",
            $"https://vimeo.com/{id}{(key is null ? "" : "/")}{key}{start}",
            Build($"https://player.vimeo.com/video/{id}", ("h", key), ("dnt", "1")) + start
        )
        {
            Id = id,
        };
    }

    private static Embed? Aparat(string id, Uri uri) =>
        IsId(id)
            ? new(
                "Aparat",
                Build($"https://www.aparat.com/v/{id}", Keep(uri, "playlist"), ("t", FindStart(uri))),
                Build(
                    $"https://www.aparat.com/video/video/embed/videohash/{id}/vt/frame",
                    ("startTime", FindStart(uri))
                )
            )
            {
                Id = id,
            }
            : null;

    private static Embed? Dailymotion(string? id, Uri uri) =>
        IsId(id)
            ? new(
                "Dailymotion",
                Build($"https://www.dailymotion.com/video/{id}", Keep(uri, "playlist"), ("start", FindStart(uri))),
                Build(
                    $"https://geo.dailymotion.com/player.html?video={id}",
                    Keep(uri, "playlist"),
                    ("startTime", FindStart(uri))
                )
            )
            {
                Id = id,
            }
            : null;

    // The author of a chart names its parameters, so all of them are kept.
    private static Embed Chart(string provider, string address, Uri uri) =>
        new(provider, address + uri.Query + uri.Fragment, address + uri.Query + uri.Fragment) { IsTall = true };

    // It tells its height only if it is asked to.
    private static Embed Flourish(Embed chart) =>
        FindParameter(new Uri(chart.Frame).Query, "auto") is null
            ? chart with
            {
                Frame = Build(chart.Frame, ("auto", "1")),
            }
            : chart;

    // Only parameters that choose the content are kept. Others track readers or start a player.
    private static (string Name, string? Value) Keep(Uri uri, string name) =>
        (name, FindParameter(uri.Query, name) is var value && IsId(value) ? value : null);

    private static string Build(string address, params (string Name, string? Value)[] parameters) =>
        QueryHelpers.AddQueryString(address, parameters.Select(one => KeyValuePair.Create(one.Name, one.Value)));

    private static string? FindParameter(string query, string name) =>
        QueryHelpers.ParseQuery(query).TryGetValue(name, out var value) ? value[0] : null;

    // The start time in seconds. Links write it as 5400, 5400s, 1h30m or 1:30:00, in the query or in the fragment.
    private static string? FindStart(Uri uri)
    {
        var text = FindParameter(uri.Query, "start")
            ?? FindParameter(uri.Query, "startTime")
            ?? FindParameter(uri.Query, "t")
            ?? FindParameter(uri.Fragment.TrimStart('#'), "t");
        if (text is not { Length: <= 12 })
            return null;
        var (seconds, number) = (0L, 0L);
        foreach (var character in text.Split('.')[0])
            if (char.IsAsciiDigit(character))
                number = number * 10 + (character - '0');
            else if (character == ':')
                (seconds, number) = ((seconds + number) * 60, 0);
            else if (character is 'h' or 'm' or 's')
                (seconds, number) = (
                    seconds
                        + number
                            * (
                                character == 'h' ? 3_600
                                : character == 'm' ? 60
                                : 1
                            ),
                    0
                );
            else
                return null;
        return seconds + number > 0 ? (seconds + number).ToString(CultureInfo.InvariantCulture) : null;
    }

    // The frame's page shows nothing outside a frame. Its parameter has the place: !2d is the longitude, !3d the
    // latitude.
    private static string? FindPlace(string? parameter)
    {
        var fields = parameter?.Split('!') ?? [];
        return Field("2d") is { } longitude && Field("3d") is { } latitude
            ? $"https://www.google.com/maps/@{latitude},{longitude},14z"
            : null;

        string? Field(string name) =>
            fields.FirstOrDefault(field => field.StartsWith(name, StringComparison.Ordinal))?[2..]
                is { Length: < 30 } value
            && value.All(character => char.IsAsciiDigit(character) || character is '.' or '-')
                ? value
                : null;
    }

    private static bool IsId([NotNullWhen(true)] string? id) =>
        id is { Length: > 0 and <= MaxId }
        && id.All(character => char.IsAsciiLetterOrDigit(character) || character is '-' or '_' or '.');

    private static bool IsNumber(string id) => id.Length <= MaxId && id.All(char.IsAsciiDigit);
}
