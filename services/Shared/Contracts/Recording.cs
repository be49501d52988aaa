namespace Broadsheet.Contracts;

/// <summary>Facts about an uploaded video or audio file, which Storage keeps and serves as it is.</summary>
public sealed record Recording
{
    /// <summary>Largest file in bytes.</summary>
    public const long MaxBytes = 8L << 30;

    /// <summary>Time for an upload: enough for the largest file at 3 Mbit/s.</summary>
    public static readonly TimeSpan UploadTimeout = TimeSpan.FromHours(7);

    /// <summary>The answer to a larger file.</summary>
    public static readonly Problem TooLarge = new(
        "The file is larger than 8 GB. Export it with a lower bit rate.",
        413
    );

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

    /// <summary>Length in seconds; null if the file does not state it.</summary>
    public double? Duration { get; init; }

    /// <summary>Width of a video in pixels.</summary>
    public int? Width { get; init; }

    /// <summary>Height of a video in pixels.</summary>
    public int? Height { get; init; }

    /// <summary>Its path on the site.</summary>
    public string Url => $"/media/{Id}/{FileNames[Type]}";

    /// <summary>The id in a path like <c>/media/{id}/video.mp4</c>; null for any other path.</summary>
    public static string? FindId(string path) =>
        path.Split('/') is ["", "media", { Length: 32 } id, var name]
        && id.All(char.IsAsciiHexDigitLower)
        && FileNames.ContainsValue(name)
            ? id
            : null;
}
