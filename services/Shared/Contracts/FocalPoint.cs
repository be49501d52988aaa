namespace Broadsheet.Contracts;

/// <summary>A point in a picture, each coordinate a fraction from 0 (left, top) to 1 (right, bottom).</summary>
public sealed record FocalPoint : ExtensibleRecord
{
    /// <summary>From the left.</summary>
    public required double X { get; init; }

    /// <summary>From the top.</summary>
    public required double Y { get; init; }
}
