namespace Broadsheet.Contracts;

/// <summary>A point in a picture, each coordinate a fraction from 0 (left, top) to 1 (right, bottom).</summary>
public sealed record FocalPoint : ExtensibleRecord
{
    /// <summary>Distance from the left edge, from 0 to 1.</summary>
    public required double X { get; init; }

    /// <summary>Distance from the top edge, from 0 to 1.</summary>
    public required double Y { get; init; }
}
