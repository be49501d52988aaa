namespace Broadsheet.Contracts;

/// <summary>Facts about an uploaded video, audio file or document, which Storage keeps and serves.</summary>
public sealed record Recording : ExtensibleRecord
{
    /// <summary>Largest file in bytes.</summary>
    public const long MaxBytes = 8L << 30;

    /// <summary>Time for an upload: enough for the largest file at 3 Mbit/s.</summary>
    public static readonly TimeSpan UploadTimeout = TimeSpan.FromHours(7);

    /// <summary>The answer to a larger file.</summary>
    public static readonly Problem TooLarge = new Problem(
        "The file is larger than 8 GB. Export it with a lower bit rate.",
        413
    ).WithCode("tooLarge", ("megabytes", 8000));

    /// <summary>Largest document in bytes.</summary>
    public const long MaxDocumentBytes = 500L << 20;

    /// <summary>The answer to a larger document.</summary>
    public static readonly Problem DocumentTooLarge = new Problem(
        "The document is larger than 500 MB. Export it with smaller pictures, or split it.",
        413
    ).WithCode("tooLarge", ("megabytes", 500));

    /// <summary>The media types of documents, by the extension of their files.</summary>
    public static readonly IReadOnlyDictionary<string, string> DocumentTypes = new Dictionary<string, string>
    {
        ["pdf"] = "application/pdf",
        ["docx"] = "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        ["xlsx"] = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        ["pptx"] = "application/vnd.openxmlformats-officedocument.presentationml.presentation",
        ["odt"] = "application/vnd.oasis.opendocument.text",
        ["ods"] = "application/vnd.oasis.opendocument.spreadsheet",
        ["odp"] = "application/vnd.oasis.opendocument.presentation",
        ["doc"] = "application/msword",
        ["xls"] = "application/vnd.ms-excel",
        ["ppt"] = "application/vnd.ms-powerpoint",
        ["csv"] = "text/csv",
        ["txt"] = "text/plain",
    };

    private static readonly Dictionary<string, string> FileNames = new()
    {
        ["video/mp4"] = "video.mp4",
        ["video/webm"] = "video.webm",
        ["audio/mpeg"] = "audio.mp3",
        ["audio/mp4"] = "audio.m4a",
        ["audio/webm"] = "audio.webm",
    };

    /// <summary>32 hexadecimal digits: the first half of the SHA-256 of the uploaded file.</summary>
    public required string Id { get; init; }

    /// <summary>Media type, for example <c>video/mp4</c>.</summary>
    public required string Type { get; init; }

    /// <summary>Size in bytes.</summary>
    public long Size { get; init; }

    /// <summary>Length in seconds; absent if the file does not state it.</summary>
    public double? Duration { get; init; }

    /// <summary>Width of a video in pixels.</summary>
    public int? Width { get; init; }

    /// <summary>Height of a video in pixels.</summary>
    public int? Height { get; init; }

    /// <summary>The name under which readers save a document, without the extension. Any name leads to it.</summary>
    public string? Name { get; init; }

    /// <summary>
    /// True while the upload waits for its conversion: its URL returns 404, and its other facts may change. False after
    /// that, and absent if the upload itself is public.
    /// </summary>
    public bool? IsPending { get; init; }

    /// <summary>A fault of a file that is published without conversion.</summary>
    public RecordingFault? Fault { get; init; }

    /// <summary>That fault and its remedy in English.</summary>
    public string? Warning => Fault is { } fault ? RecordingFaults.Describe(fault) : null;

    /// <summary>The parts that readers do not get, as far as is known before the conversion; absent if none.</summary>
    public IReadOnlyList<Omission>? Omissions { get; init; }

    /// <summary>Its path on the site.</summary>
    public string Url =>
        FindDocumentExtension() is { } extension
            ? $"/media/{Id}/{Uri.EscapeDataString(Name ?? "document")}.{extension}"
            : $"/media/{Id}/{FileNames[Type]}";

    /// <summary>Whether it is a video.</summary>
    public bool IsVideo() => Type.StartsWith("video/", StringComparison.Ordinal);

    /// <summary>The extension of a document's file; null for a video or an audio file.</summary>
    public string? FindDocumentExtension() => DocumentTypes.FirstOrDefault(known => known.Value == Type).Key;

    /// <summary>The id in a path like <c>/media/{id}/video.mp4</c>, or in that of a copy; otherwise null.</summary>
    public static string? FindId(string path) =>
        path.Split('/') is ["", "media", { Length: 32 } id, var name]
        && id.All(char.IsAsciiHexDigitLower)
        && (FileNames.ContainsValue(name) || IsDerivedName(name))
            ? id
            : null;

    /// <summary>Whether a file name is that of a copy. A repeated conversion adds its number: web-1.mp4.</summary>
    public static bool IsDerivedName(string name) =>
        name.Split('.') is [var stem, "mp4" or "m4a"] && stem.Split('-')[0] is "web" or "light";
}
