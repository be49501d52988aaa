using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Syndication;

/// <summary>
/// ninjs 3.0 (iptc.org/standards/ninjs), the news industry's JSON. A list is an object with <c>items</c>, and with
/// <c>next</c> if there is another page. Values that the standard has no member for carry a role: <c>section</c> and
/// <c>author</c> in <c>rel</c>, <c>keypoint</c>, <c>correction</c> and <c>alt</c> among the descriptions.
/// </summary>
internal static class NinjsWriter
{
    private const string Schema = "https://www.iptc.org/std/ninjs/ninjs-schema_3.0.json";
    private static readonly JsonWriterOptions Plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Writes a page of a list.</summary>
    public static byte[] Write(FeedContent feed) =>
        Write(json =>
        {
            json.WriteStartObject();
            json.WriteStartArray("items");
            foreach (var article in feed.Articles)
                WriteItem(json, feed, article);
            foreach (var article in feed.Withdrawn)
            {
                StartItem(json, feed, article, "canceled");
                json.WriteEndObject();
            }
            json.WriteEndArray();
            if (feed.HasMore)
                json.WriteString("next", feed.AddressOf(FeedFormat.Ninjs, feed.PageNumber + 1));
            json.WriteEndObject();
        });

    /// <summary>Writes a single article.</summary>
    public static byte[] WriteItem(FeedContent feed, Article article) => Write(json => WriteItem(json, feed, article));

    private static byte[] Write(Action<Utf8JsonWriter> content)
    {
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream, Plain))
            content(json);
        return stream.ToArray();
    }

    private static void StartItem(Utf8JsonWriter json, FeedContent feed, Article article, string status)
    {
        json.WriteStartObject();
        json.WriteString("uri", feed.IdOf(article));
        json.WriteStartObject("standard");
        json.WriteString("name", "ninjs");
        json.WriteString("version", "3.0");
        json.WriteString("schema", Schema);
        json.WriteEndObject();
        json.WriteString("type", "text");
        json.WriteString("version", article.Version.ToString(CultureInfo.InvariantCulture));
        json.WriteString("versionCreated", article.Updated.ToRfc3339Milliseconds());
        json.WriteString("pubStatus", status);
    }

    private static void WriteItem(Utf8JsonWriter json, FeedContent feed, Article article)
    {
        var isWhole = feed.Syndication.MayCarryWhole(article.Source.Name);
        StartItem(json, feed, article, "usable");
        json.WriteString("representationType", isWhole ? "full" : "partial");
        json.WriteString("firstCreated", article.FirstPublished.ToRfc3339Milliseconds());
        if (article.Urgency is { } urgency)
            json.WriteNumber("urgency", urgency);
        json.WriteString("language", article.Language);
        WriteText(json, "copyrightNotice", article.Source.Rights);
        WriteText(json, "located", article.Dateline);
        WriteText(json, "by", string.Join(", ", article.Bylines.Select(byline => byline.Name)));
        WriteList(json, "people", article.Bylines, byline => WriteNamed(json, byline.Name, "author"));
        WriteValues(json, "headlines", [("main", Presentation.Create(article, feed.Site).LabelledHeadline)]);
        WriteValues(
            json,
            "descriptions",
            [
                ("summary", isWhole ? article.Standfirst : FeedContent.SummaryOf(article)),
                .. (article.KeyPoints ?? []).Select(point => ("keypoint", (string?)point)),
                .. article.Notes.Select(note => (FormatRole(note.Kind), (string?)note.Text)),
            ]
        );
        if (isWhole && FeedBodyWriter.WriteText(feed.Site, article, keepsCharts: true) is { Length: > 0 } body)
            WriteValues(json, "bodies", [("main", body)], "text/html");
        WriteList(
            json,
            "subjects",
            [
                .. article.Section.Select(name => (Name: name, Role: "section")),
                .. article.Topics.Select(name => (Name: name, Role: "about")),
            ],
            subject => WriteNamed(json, subject.Name, subject.Role)
        );
        if (article.Kind is { } kind)
            WriteList(json, "genres", [kind.ToString()], name => WriteNamed(json, name, null));
        WriteList(json, "infoSources", [article.Source, .. article.AlsoFrom], source => WriteSource(json, source));
        WriteAssociations(json, feed.Site, article, [.. feed.Posts[article.Id]]);
        json.WriteEndObject();
    }

    private static void WriteSource(Utf8JsonWriter json, Source source)
    {
        json.WriteStartObject();
        json.WriteString("name", source.Name);
        if (SafeUrl.RequireHttp(source.Address) is { } address)
            json.WriteString("uri", address);
        json.WriteEndObject();
    }

    private static void WriteAssociations(Utf8JsonWriter json, SiteOptions site, Article article, List<LivePost> posts)
    {
        var pictures = article
            .Pictures.Where(picture => !PictureView.IsInText(picture, article))
            .Select(picture => (Picture: picture, File: PictureUrls.Find(site, picture)))
            .Where(picture => picture.File is not null)
            .ToList();
        var videos = article
            .Videos.Select((video, place) => (Video: video, Captions: CaptionFile.List(article, place)))
            .Where(entry => SafeUrl.RequireHttp(entry.Video.Address) is not null)
            .ToList();
        var audio = article.Audio.Where(file => SafeUrl.RequireHttp(file.Address) is not null).ToList();
        if (pictures.Count + videos.Count + audio.Count + posts.Count == 0)
            return;
        json.WriteStartArray("associations");
        foreach (var (number, (picture, file)) in pictures.Index())
            WritePicture(json, number, picture, file!);
        foreach (var (number, (video, captions)) in videos.Index())
            WriteVideo(json, site, number, video, captions);
        foreach (var (number, file) in audio.Index())
            WriteAudio(json, number, file);
        foreach (var post in posts)
            WritePost(json, site, article, post);
        json.WriteEndArray();
    }

    private static void WritePost(Utf8JsonWriter json, SiteOptions site, Article article, LivePost post)
    {
        json.WriteStartObject();
        json.WriteString("name", "post-" + post.Id);
        json.WriteString("uri", site.GetAddresses().GetId($"/articles/{article.Id}#post-{post.Id}"));
        json.WriteString("type", "text");
        json.WriteString("version", post.Revision.ToString(CultureInfo.InvariantCulture));
        json.WriteString("firstCreated", post.Published.ToRfc3339Milliseconds());
        json.WriteString("versionCreated", post.Updated.ToRfc3339Milliseconds());
        WriteText(json, "by", string.Join(", ", post.Bylines.Select(byline => byline.Name)));
        WriteValues(json, "headlines", [("main", post.Headline)]);
        WriteValues(json, "bodies", [("main", FeedBodyWriter.WritePost(site, article, post).ToString())], "text/html");
        json.WriteEndObject();
    }

    private static void WritePicture(Utf8JsonWriter json, int number, Picture picture, PictureFile file)
    {
        StartAssociation(json, "picture", number, file.Address);
        WriteText(json, "by", picture.Credit);
        WriteValues(json, "descriptions", [("caption", picture.Caption), ("alt", picture.Alt)]);
        json.WriteStartArray("renditions");
        StartRendition(json, "main", file.Address, file.Type, file.Width, file.Height, null);
        if (picture.Focus is { } focus && file is { Width: { } width, Height: { } height })
        {
            json.WriteStartObject("poi");
            json.WriteNumber("x", (int)Math.Round(focus.X * width));
            json.WriteNumber("y", (int)Math.Round(focus.Y * height));
            json.WriteEndObject();
        }
        EndAssociation(json);
    }

    // The standard has no member for captions, nor for the language of a rendition: the name has it.
    private static void WriteVideo(
        Utf8JsonWriter json,
        SiteOptions site,
        int number,
        Video video,
        IReadOnlyList<CaptionFile> captions
    )
    {
        StartAssociation(json, "video", number, SafeUrl.RequireHttp(video.Address)!);
        WriteValues(json, "headlines", [("main", video.Title)]);
        WriteValues(json, "descriptions", [("caption", video.Caption)]);
        json.WriteStartArray("renditions");
        var type = MediaTypes.FindForVideo(video) ?? "video/mp4";
        StartRendition(json, "main", video.Address, type, video.Width, video.Height, video.Duration);
        if (SafeUrl.RequireHttp(video.Poster) is { } poster)
        {
            json.WriteEndObject();
            StartRendition(json, "poster", poster, MediaTypes.FindForFile(poster) ?? "image/jpeg", null, null, null);
        }
        foreach (var file in captions)
        {
            json.WriteEndObject();
            var address = site.AddressOf(file.Path);
            StartRendition(json, "captions-" + file.Language, address, CaptionFile.MediaType, null, null, null);
        }
        EndAssociation(json);
    }

    private static void WriteAudio(Utf8JsonWriter json, int number, AudioFile file)
    {
        StartAssociation(json, "audio", number, SafeUrl.RequireHttp(file.Address)!);
        WriteValues(json, "headlines", [("main", file.Title)]);
        json.WriteStartArray("renditions");
        var type = MediaTypes.FindForAudio(file) ?? "audio/mpeg";
        StartRendition(json, "main", file.Address, type, null, null, file.Duration);
        if (file.Size is { } bytes)
            json.WriteNumber("sizeInBytes", bytes);
        EndAssociation(json);
    }

    private static void StartAssociation(Utf8JsonWriter json, string type, int number, string address)
    {
        json.WriteStartObject();
        json.WriteString("name", $"{type}-{number + 1}");
        json.WriteString("uri", address);
        json.WriteString("type", type);
    }

    private static void StartRendition(
        Utf8JsonWriter json,
        string name,
        string address,
        string type,
        int? width,
        int? height,
        double? duration
    )
    {
        json.WriteStartObject();
        json.WriteString("name", name);
        json.WriteString("href", address);
        json.WriteString("contentType", type);
        if (width is { } columns)
            json.WriteNumber("width", columns);
        if (height is { } rows)
            json.WriteNumber("height", rows);
        if (duration is { } seconds)
            json.WriteNumber("duration", seconds);
    }

    // Ends the last rendition, their list and the association.
    private static void EndAssociation(Utf8JsonWriter json)
    {
        json.WriteEndObject();
        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static string FormatRole(ArticleNoteKind kind) => kind.ToString().ToLowerInvariant();

    private static void WriteNamed(Utf8JsonWriter json, string name, string? relation)
    {
        json.WriteStartObject();
        json.WriteString("name", name);
        if (relation is not null)
            json.WriteString("rel", relation);
        json.WriteEndObject();
    }

    private static void WriteText(Utf8JsonWriter json, string name, string? text)
    {
        if (!string.IsNullOrWhiteSpace(text))
            json.WriteString(name, text);
    }

    private static void WriteValues(
        Utf8JsonWriter json,
        string name,
        IEnumerable<(string Role, string? Text)> values,
        string type = "text/plain"
    ) => WriteList(json, name, [.. values.Where(value => !string.IsNullOrWhiteSpace(value.Text))], value =>
        {
            json.WriteStartObject();
            json.WriteString("role", value.Role);
            json.WriteString("contentType", type);
            json.WriteString("value", value.Text);
            json.WriteEndObject();
        });

    private static void WriteList<T>(Utf8JsonWriter json, string name, IReadOnlyList<T> entries, Action<T> write)
    {
        if (entries.Count == 0)
            return;
        json.WriteStartArray(name);
        foreach (var entry in entries)
            write(entry);
        json.WriteEndArray();
    }
}
