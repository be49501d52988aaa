using System.Text.Encodings.Web;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// JSON Feed 1.1 (jsonfeed.org/version/1.1). A page stays below 250 KB, which readers are known to accept. If its texts
/// are too long together, the longest are omitted; the items link to the full articles.
/// </summary>
internal static class JsonFeedWriter
{
    /// <summary>Maximum size of a page in bytes.</summary>
    public const int Limit = 250_000;

    // For the JSON that an item has only with its text.
    private const int Reserve = 2_000;
    private const int MostTags = 15;

    private static readonly JsonWriterOptions Plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static byte[] Write(FeedContent feed)
    {
        var texts = feed
            .Articles.Select(article => (article.Id, Text: FeedBodyWriter.Write(feed, article)))
            .Where(one => one.Text is not null)
            .ToDictionary(one => one.Id, one => one.Text!);
        var whole = Write(feed, texts);
        if (whole.Length < Limit)
            return whole;
        // Add texts, shortest first, while they fit.
        var fitting = new Dictionary<string, string>();
        var room = Limit - Write(feed, fitting).Length - Reserve;
        foreach (var (id, text) in texts.OrderBy(one => one.Value.Length))
        {
            room -= JsonEncodedText.Encode(text, JavaScriptEncoder.UnsafeRelaxedJsonEscaping).EncodedUtf8Bytes.Length;
            if (room < 0)
                break;
            fitting.Add(id, text);
        }
        return Write(feed, fitting);
    }

    private static byte[] Write(FeedContent feed, Dictionary<string, string> texts)
    {
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream, Plain))
        {
            json.WriteStartObject();
            json.WriteString("version", "https://jsonfeed.org/version/1.1");
            json.WriteString("title", feed.Title);
            json.WriteString("home_page_url", feed.Site.AddressOf(feed.Path));
            json.WriteString("feed_url", feed.AddressOf(FeedFormat.Json, feed.PageNumber));
            if (feed.HasMore)
                json.WriteString("next_url", feed.AddressOf(FeedFormat.Json, feed.PageNumber + 1));
            var icons = PublicationProfile.For(feed.Site).Icons;
            json.WriteString("icon", feed.Site.AddressOf(icons.Large.Path));
            json.WriteString("favicon", feed.Site.AddressOf(icons.Small.Path));
            json.WriteString("language", feed.Language);
            Authors(json, [feed.Site.Name]);
            json.WriteStartArray("hubs");
            json.WriteStartObject();
            json.WriteString("type", "WebSub");
            json.WriteString("url", feed.Hub);
            json.WriteEndObject();
            json.WriteEndArray();
            json.WriteStartArray("items");
            foreach (var article in feed.Articles)
                Item(json, feed, article, texts.GetValueOrDefault(article.Id));
            json.WriteEndArray();
            json.WriteEndObject();
        }
        return stream.ToArray();
    }

    private static void Item(Utf8JsonWriter json, FeedContent feed, Article article, string? text)
    {
        var summary = BodyView.Truncate(Presentation.Create(article, feed.Site).Summary, 500);
        json.WriteStartObject();
        json.WriteString("id", feed.IdOf(article));
        json.WriteString("url", feed.Site.AddressOf(article.Path!));
        if (SafeUrl.RequireHttp(article.Source.Address) is { } source)
            json.WriteString("external_url", source);
        json.WriteString("title", Presentation.Create(article, feed.Site).LabelledHeadline);
        // JSON Feed requires one of the two.
        if (text is not null)
            json.WriteString("content_html", text);
        else
            json.WriteString("content_text", summary.Length > 0 ? summary : article.Headline);
        if (summary.Length > 0)
            json.WriteString("summary", summary);
        json.WriteString("date_published", article.FirstPublished.ToRfc3339());
        json.WriteString("date_modified", feed.GetLastChange(article).ToRfc3339());
        json.WriteString("language", article.Language);
        Authors(json, article.Bylines.Select(byline => byline.Name));
        json.WriteStartArray("tags");
        foreach (var tag in FeedContent.CategoriesOf(article).Take(MostTags))
            json.WriteStringValue(tag);
        json.WriteEndArray();
        if (
            article
                .Pictures.Select(picture => PictureUrls.Find(feed.Site, picture))
                .FirstOrDefault(image => image is not null) is
            { } image
        )
            json.WriteString("image", image.Address);
        Attachments(json, article);
        json.WriteEndObject();
    }

    private static void Authors(Utf8JsonWriter json, IEnumerable<string> names)
    {
        json.WriteStartArray("authors");
        foreach (var name in names)
        {
            json.WriteStartObject();
            json.WriteString("name", name);
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    private static void Attachments(Utf8JsonWriter json, Article article)
    {
        var files = article
            .Videos.Select(video =>
                (video.Address, Type: MediaTypes.FindForVideo(video), video.Title, video.Duration, video.Size)
            )
            .Concat(
                article.Audio.Select(audio =>
                    (audio.Address, Type: MediaTypes.FindForAudio(audio), audio.Title, audio.Duration, audio.Size)
                )
            )
            .Where(file => SafeUrl.RequireHttp(file.Address) is not null && file.Type is not null)
            .ToList();
        if (files.Count == 0)
            return;
        json.WriteStartArray("attachments");
        foreach (var (address, type, title, duration, size) in files)
        {
            json.WriteStartObject();
            json.WriteString("url", SafeUrl.RequireHttp(address));
            json.WriteString("mime_type", type);
            if (title is { Length: > 0 })
                json.WriteString("title", title);
            if (size is { } bytes)
                json.WriteNumber("size_in_bytes", bytes);
            if (duration is { } seconds)
                json.WriteNumber("duration_in_seconds", seconds);
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }
}
