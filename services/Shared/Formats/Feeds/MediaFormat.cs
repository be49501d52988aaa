using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Feeds;

/// <summary>Formats of the files that a feed's items name, by media type and file name.</summary>
internal static class MediaFormat
{
    /// <summary>The kind of a file by its media type or name: image, video or audio; null for others.</summary>
    public static string? GuessMedium(string? type, string? address)
    {
        var mainType = type?.Split('/')[0].Trim().ToLowerInvariant();
        if (mainType is "image" or "video" or "audio")
            return mainType;
        if (
            type?.Contains("mpegurl", StringComparison.OrdinalIgnoreCase) == true
            || type?.Contains("dash+xml", StringComparison.OrdinalIgnoreCase) == true
        )
            return "video";
        // Some servers name the file in the query: download.php?file=talk.mp3.
        return (address ?? "")
            .Split('?', '&', '#')
            .Take(20)
            .Select(part =>
                Path.GetExtension(part).ToLowerInvariant() switch
                {
                    ".jpg" or ".jpeg" or ".png" or ".webp" or ".gif" or ".avif" => "image",
                    ".mp4" or ".m4v" or ".webm" or ".mov" or ".m3u8" or ".mpd" => "video",
                    ".mp3" or ".m4a" or ".aac" or ".ogg" or ".oga" or ".opus" or ".wav" or ".flac" => "audio",
                    _ => null,
                }
            )
            .FirstOrDefault(medium => medium is not null);
    }

    /// <summary>Whether a file is a document that readers may want: a PDF, an e-book, an archive.</summary>
    public static bool IsDocument(string? type, string address) =>
        type?.Split(';')[0].Trim().ToLowerInvariant() is { Length: > 0 } name
            ? name.Contains('/') && name != "text/html"
            : GetExtension(address) is ".pdf" or ".epub" or ".doc" or ".docx" or ".odt" or ".zip";

    /// <summary>The body with a link to each file that readers could not reach otherwise.</summary>
    public static string? AddLinks(string? body, IReadOnlyList<string> files) =>
        files.Count == 0 ? body : body + string.Concat(files.Select(CreateLink));

    /// <summary>A link to a film, in the form that embedded films in a text have.</summary>
    public static string CreatePlayerLink(string address) =>
        $"<p><a href=\"{HtmlCleaner.Escape(address)}\">▶ "
        + $"{HtmlCleaner.Escape(WebAddress.GetCanonicalHost(new Uri(address)))}</a></p>";

    private static string CreateLink(string address) =>
        $"<p><a href=\"{HtmlCleaner.Escape(address)}\">"
        + HtmlCleaner.Escape(
            Uri.UnescapeDataString(Path.GetFileName(GetPath(address)) is { Length: > 0 } name ? name : address)
        )
        + "</a></p>";

    /// <summary>
    /// Leaves one file of each recording. Files whose names differ in the extension alone are one recording in several
    /// formats; the one that most browsers play stays.
    /// </summary>
    public static IReadOnlyList<T> ChooseOnePerRecording<T>(
        IEnumerable<T> files,
        Func<T, (string Address, string? Type)> get
    ) =>
        [
            .. files
                .GroupBy(file => Path.GetFileNameWithoutExtension(GetPath(get(file).Address)))
                .SelectMany(formats =>
                    formats.Select(file => GetExtension(get(file).Address)).Distinct().Count() == formats.Count()
                        ? formats.OrderBy(file => GetFormatRank(get(file).Type, get(file).Address)).Take(1)
                        : formats
                ),
        ];

    private static int GetFormatRank(string? type, string address) =>
        IsStream(type, address) ? 3
        : GetExtension(address) is ".mp3" or ".mp4" ? 0
        : GetExtension(address) is ".m4a" or ".m4v" or ".aac" ? 1
        : 2;

    private static string GetPath(string address) => address.Split('?', '#')[0];

    private static string GetExtension(string address) => Path.GetExtension(GetPath(address)).ToLowerInvariant();

    /// <summary>Whether an address is a list of parts (HLS, DASH), which most browsers do not play.</summary>
    public static bool IsStream(string? type, string address) =>
        type?.Contains("mpegurl", StringComparison.OrdinalIgnoreCase) == true
        || type?.Contains("dash+xml", StringComparison.OrdinalIgnoreCase) == true
        || GetExtension(address) is ".m3u8" or ".mpd";
}
