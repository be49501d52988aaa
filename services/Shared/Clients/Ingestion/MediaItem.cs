using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A picture, video, sound file or document in the media library. All texts are plain.</summary>
public sealed record MediaItem : IRedactable
{
    /// <summary>Its id; that of a picture goes in <c>pictures[].mediaId</c> of an article.</summary>
    public required string Id { get; init; }

    /// <summary>The version for <c>If-Match</c>.</summary>
    public required int Version { get; init; }

    /// <summary>Whether it is a picture, a video, an audio file or a document.</summary>
    public required MediaKind Kind { get; init; }

    /// <summary>The URL at which readers get the file.</summary>
    public required string Url { get; init; }

    /// <summary>Time at which it was uploaded, or at which its first article was published.</summary>
    public required DateTimeOffset Added { get; init; }

    /// <summary>Name of the original file.</summary>
    public string? FileName { get; init; }

    /// <summary>The caption that editors get when they choose it.</summary>
    public string? Caption { get; init; }

    /// <summary>Photographer or agency.</summary>
    public string? Credit { get; init; }

    /// <summary>Alternative text: empty if the picture is decorative, absent if nobody has said.</summary>
    public string? Alt { get; init; }

    /// <summary>Further words by which it is found.</summary>
    public string? Keywords { get; init; }

    /// <summary>The copyright notice and the terms of use, for editors.</summary>
    public string? Rights { get; init; }

    /// <summary>The instructions in a photo's metadata, where agencies write embargoes.</summary>
    public string? Instructions { get; init; }

    /// <summary>Time at which the right to show the picture ends. It is off the site from then on.</summary>
    public DateTimeOffset? RightsEnd { get; init; }

    /// <summary>The focal point of a picture, which crops keep.</summary>
    public FocalPoint? Focus { get; init; }

    /// <summary>Whether readers cannot load it: its right has ended, or only withdrawn articles use it.</summary>
    public bool IsOffline { get; init; }

    /// <summary>Width in pixels.</summary>
    public int? Width { get; init; }

    /// <summary>Height in pixels.</summary>
    public int? Height { get; init; }

    /// <summary>Media type of a file that is no picture.</summary>
    public string? Type { get; init; }

    /// <summary>Size in bytes of a file that is no picture.</summary>
    public long? Size { get; init; }

    /// <summary>Length of a video or sound file in seconds.</summary>
    public double? Duration { get; init; }

    /// <summary>The files that readers get of a video or sound file.</summary>
    public Playback? Playback { get; init; }

    /// <summary>Its conversion, while that is unfinished.</summary>
    public ConversionStatus? Conversion { get; init; }

    /// <summary>The parts of the uploaded file that readers do not get; absent if none are known.</summary>
    public IReadOnlyList<Omission>? Omissions { get; init; }

    /// <summary>The tracks and the original of a video or sound file.</summary>
    public RecordingSource? Source { get; init; }

    object IRedactable.Redact() =>
        new MediaItem
        {
            Id = Id,
            Version = Version,
            Kind = Kind,
            Url = Url,
            Added = Added,
            RightsEnd = RightsEnd,
            Focus = Focus,
            IsOffline = IsOffline,
            Width = Width,
            Height = Height,
        };
}
