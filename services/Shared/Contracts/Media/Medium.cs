namespace Broadsheet.Contracts;

/// <summary>
/// Facts about the master of a picture, which Storage keeps. The master is upright, in sRGB, at most 2,560 pixels long
/// and without metadata. All renditions are made from it.
/// </summary>
public sealed record Medium : ExtensibleRecord
{
    /// <summary>
    /// 32 hexadecimal digits: the first half of the SHA-256 of the original file and, if given, of the focal point. The
    /// same picture always has the same id, and the picture with an id never changes.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>Width in pixels.</summary>
    public required int Width { get; init; }

    /// <summary>Height in pixels.</summary>
    public required int Height { get; init; }

    /// <summary>The focal point, which no crop may cut off: the source's, or the most striking point.</summary>
    public required FocalPoint Focus { get; init; }

    /// <summary>The most frequent colour, as <c>#rrggbb</c>; null if the picture has transparency.</summary>
    public string? Colour { get; init; }

    /// <summary>True if the master is an animated WebP; null for a still.</summary>
    public bool? IsAnimated { get; init; }

    /// <summary>True if a polled source brought it, so that no rendition is made in advance; otherwise null.</summary>
    public bool? IsFromWire { get; init; }

    /// <summary>The parts of the original file that the master lacks; null if there are none.</summary>
    public IReadOnlyList<Omission>? Omissions { get; init; }
}
