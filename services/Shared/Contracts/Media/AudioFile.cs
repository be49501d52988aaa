namespace Broadsheet.Contracts;

/// <summary>A sound recording, such as an episode of a podcast.</summary>
public sealed record AudioFile : ExtensibleRecord
{
    /// <summary>The absolute http(s) URL of the file, or the <c>url</c> of an upload.</summary>
    public required string Address { get; init; }

    /// <summary>Its id in the media library, if the file was uploaded to this site.</summary>
    public string? MediaId { get; init; }

    /// <summary>Media type, for example <c>audio/mpeg</c>.</summary>
    public string? Type { get; init; }

    /// <summary>Title of the recording, if it differs from the article's headline.</summary>
    public string? Title { get; init; }

    /// <summary>Length in seconds.</summary>
    public double? Duration { get; init; }

    /// <summary>Size in bytes, which RSS requires for an enclosure.</summary>
    public long? Size { get; init; }

    /// <summary>Size in bytes as its server has told it, if the source has stated none.</summary>
    public long? FoundSize { get; init; }

    /// <summary>Description of the recording.</summary>
    public string? Caption { get; init; }

    /// <summary>Its maker or agency.</summary>
    public string? Credit { get; init; }

    /// <summary>The file that readers get of an upload. Read-only: the site sets it.</summary>
    public Playback? Playback { get; init; }

    /// <summary>True if the site added this entry because the body names the upload; otherwise absent.</summary>
    /// <remarks>See <see cref="PlacedRecordings"/>.</remarks>
    public bool? IsImplicit { get; init; }
}
