namespace Broadsheet.Rendering.Models;

/// <summary>A post of a live blog on its card.</summary>
internal sealed record PostModel
{
    /// <summary>Its headline, or the beginning of its text.</summary>
    public required string Title { get; init; }

    /// <summary>The live blog, from this post on.</summary>
    public required string Url { get; init; }

    /// <summary>The time at which it was posted.</summary>
    public required TimeModel Published { get; init; }
}
