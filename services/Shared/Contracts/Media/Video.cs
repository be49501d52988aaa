namespace Broadsheet.Contracts;

/// <summary>A video file or stream.</summary>
public sealed record Video : ExtensibleRecord
{
    /// <summary>The absolute http(s) URL of the file or stream, or the <c>url</c> of an upload.</summary>
    public required string Address { get; init; }

    /// <summary>Its id in the media library, if the file was uploaded to this site.</summary>
    public string? MediaId { get; init; }

    /// <summary>Size of the file in bytes, if known.</summary>
    public long? Size { get; init; }

    /// <summary>Media type, for example <c>video/mp4</c>.</summary>
    public string? Type { get; init; }

    /// <summary>A short name for the video, as plain text.</summary>
    public string? Title { get; init; }

    /// <summary>Description of the video.</summary>
    public string? Caption { get; init; }

    /// <summary>Its maker or agency.</summary>
    public string? Credit { get; init; }

    /// <summary>URL of a still picture, shown before the video plays.</summary>
    public string? Poster { get; init; }

    /// <summary>The <c>mediaId</c> of the site's copy of that still picture.</summary>
    public Picture? Still { get; init; }

    /// <summary>Length in seconds.</summary>
    public double? Duration { get; init; }

    /// <summary>Up to 10 caption tracks, one for each language; absent if there are none.</summary>
    public IReadOnlyList<CaptionTrack>? Captions { get; init; }

    /// <summary>Width in pixels, if known.</summary>
    public int? Width { get; init; }

    /// <summary>Height in pixels, if known.</summary>
    public int? Height { get; init; }

    /// <summary>The files that readers get of an upload. Read-only: the site sets it.</summary>
    public Playback? Playback { get; init; }

    /// <summary>True if the site added this entry because the body names the upload; otherwise absent.</summary>
    /// <remarks>See <see cref="PlacedRecordings"/>.</remarks>
    public bool? IsImplicit { get; init; }
}
