namespace Broadsheet.Contracts;

/// <summary>A video file or stream.</summary>
public sealed record Video : ExtensibleRecord
{
    /// <summary>An absolute http(s) address.</summary>
    public required string Address { get; init; }

    /// <summary>Id of the <see cref="Recording"/> if the file was uploaded to this site.</summary>
    public string? MediaId { get; init; }

    /// <summary>Size of the file in bytes, if known.</summary>
    public long? Size { get; init; }

    /// <summary>Media type, for example <c>video/mp4</c>.</summary>
    public string? Type { get; init; }

    /// <summary>Title of the video.</summary>
    public string? Title { get; init; }

    /// <summary>Description of the video.</summary>
    public string? Caption { get; init; }

    /// <summary>Its maker or agency.</summary>
    public string? Credit { get; init; }

    /// <summary>Address of a still picture.</summary>
    public string? Poster { get; init; }

    /// <summary>Id of the still picture's master.</summary>
    public Picture? Still { get; init; }

    /// <summary>Length in seconds.</summary>
    public double? Duration { get; init; }

    /// <summary>Its captions, one entry for each language; null if there are none.</summary>
    public IReadOnlyList<CaptionTrack>? Captions { get; init; }

    /// <summary>Width in pixels, if known.</summary>
    public int? Width { get; init; }

    /// <summary>Height in pixels, if known.</summary>
    public int? Height { get; init; }

    /// <summary>The files that readers get of an upload. Only Storage sets it.</summary>
    public Playback? Playback { get; init; }

    /// <summary>True if only the text names it: see <see cref="PlacedRecordings"/>. Otherwise null.</summary>
    public bool? IsImplicit { get; init; }
}
