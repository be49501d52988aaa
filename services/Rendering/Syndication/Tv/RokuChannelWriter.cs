using System.Text.Encodings.Web;
using System.Text.Json;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Settings;

namespace Broadsheet.Rendering.Syndication.Tv;

/// <summary>
/// The feed for channels made from Roku's SDK template, in the format of the former Direct Publisher
/// (rokudev/feed-specifications). It contains the newest videos that fit in 500 KB.
/// </summary>
internal static class RokuChannelWriter
{
    /// <summary>Maximum size in bytes.</summary>
    public const int Limit = 500_000;

    // More than the largest video: its texts are truncated, and it has at most ten addresses of 2,000 characters and
    // twenty tags.
    private const int Reserve = 28_000;
    private const int MostCaptions = 6;
    private const int MostTags = 20;

    private static readonly JsonWriterOptions Plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Genres of the specification by section name; all other sections are news.</summary>
    private static readonly Dictionary<string, string> Genres = new(StringComparer.OrdinalIgnoreCase)
    {
        ["sport"] = "sports",
        ["sports"] = "sports",
        ["science"] = "science",
        ["technology"] = "technology",
        ["tech"] = "technology",
        ["health"] = "health",
        ["food"] = "food",
        ["fashion"] = "fashion",
        ["history"] = "history",
        ["nature"] = "nature",
        ["gaming"] = "gaming",
    };

    public static byte[] Write(BroadcastScope scope, IEnumerable<TvVideo> videos, DateTimeOffset updated)
    {
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream, Plain))
        {
            json.WriteStartObject();
            json.WriteString("providerName", scope.Name);
            json.WriteString("lastUpdated", updated.ToRfc3339());
            json.WriteString("language", scope.Language);
            if (scope.Channels.Any())
            {
                json.WriteStartArray("liveFeeds");
                foreach (var channel in scope.Channels)
                    WriteChannel(json, scope, channel, updated);
                json.WriteEndArray();
            }
            json.WriteStartArray("shortFormVideos");
            foreach (var video in videos)
            {
                if (json.BytesCommitted + json.BytesPending > Limit - Reserve)
                    break;
                Write(json, scope, video);
            }
            json.WriteEndArray();
            json.WriteEndObject();
        }
        return stream.ToArray();
    }

    /// <summary>Genres of a video, by the sections of its article.</summary>
    public static IEnumerable<string> GenresOf(TvVideo video) =>
        video
            .Article.Section.Select(name => Genres.GetValueOrDefault(name))
            .OfType<string>()
            .Prepend("news")
            .Distinct();

    private static void Write(Utf8JsonWriter json, BroadcastScope scope, TvVideo video)
    {
        json.WriteStartObject();
        json.WriteString("id", video.Id);
        json.WriteString("title", video.Title);
        json.WriteStartObject("content");
        json.WriteString("dateAdded", video.Article.FirstPublished.ToRfc3339());
        json.WriteNumber("duration", video.Seconds);
        json.WriteString("language", video.Article.Language);
        json.WriteStartArray("videos");
        json.WriteStartObject();
        json.WriteString("url", video.Address);
        json.WriteString("quality", video.Quality);
        json.WriteString("videoType", video.Format.ToString().ToUpperInvariant());
        if (!video.IsAdaptive)
            json.WriteNumber("bitrate", video.Bitrate);
        json.WriteEndObject();
        json.WriteEndArray();
        WriteCaptions(json, scope, video.Captions);
        json.WriteEndObject();
        json.WriteString("thumbnail", video.Poster);
        json.WriteString("shortDescription", video.ShortDescription);
        if (video.LongDescription is { } text)
            json.WriteString("longDescription", text);
        json.WriteString("releaseDate", video.Article.FirstPublished.ToIsoDate());
        Array(json, "tags", video.Tags.Take(MostTags));
        Array(json, "genres", GenresOf(video));
        json.WriteEndObject();
    }

    private static void WriteChannel(
        Utf8JsonWriter json,
        BroadcastScope scope,
        ChannelOptions channel,
        DateTimeOffset updated
    )
    {
        var description = channel.Description ?? channel.Name;
        json.WriteStartObject();
        json.WriteString("id", "live-" + channel.Id);
        json.WriteString("title", channel.Name);
        json.WriteStartObject("content");
        json.WriteString("dateAdded", updated.ToRfc3339());
        json.WriteString("language", channel.Language ?? scope.Site.Language);
        json.WriteStartArray("videos");
        foreach (var stream in channel.Streams)
        {
            json.WriteStartObject();
            json.WriteString("url", scope.Move(stream));
            json.WriteString("quality", "HD");
            json.WriteString("videoType", "HLS");
            json.WriteEndObject();
        }
        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteString("thumbnail", scope.DefaultPoster);
        json.WriteString("brandedThumbnail", scope.DefaultPoster);
        json.WriteString("shortDescription", BodyView.Truncate(description, 200));
        json.WriteString("longDescription", description);
        Array(json, "genres", ["news"]);
        json.WriteEndObject();
    }

    private static void WriteCaptions(Utf8JsonWriter json, BroadcastScope scope, IReadOnlyList<CaptionFile> files)
    {
        if (files.Count == 0)
            return;
        json.WriteStartArray("captions");
        foreach (var file in files.Take(MostCaptions))
        {
            json.WriteStartObject();
            json.WriteString("url", scope.GetUrl(file.Path));
            json.WriteString("language", file.Language);
            json.WriteString("captionType", "CLOSED_CAPTION");
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    private static void Array(Utf8JsonWriter json, string name, IEnumerable<string> texts)
    {
        json.WriteStartArray(name);
        foreach (var text in texts)
            json.WriteStringValue(text);
        json.WriteEndArray();
    }
}
