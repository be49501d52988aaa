namespace Broadsheet.Contracts;

/// <summary>A sound recording, such as an episode of a podcast.</summary>
public sealed record AudioFile : ExtensibleRecord
{
    /// <summary>An absolute http(s) address.</summary>
    public required string Address { get; init; }

    /// <summary>Id of the <see cref="Recording"/> if the file was uploaded to this site.</summary>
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

    /// <summary>The file that readers get of an upload. Only Storage sets it.</summary>
    public Playback? Playback { get; init; }

    /// <summary>True if only the text names it: see <see cref="PlacedRecordings"/>. Otherwise null.</summary>
    public bool? IsImplicit { get; init; }
}
