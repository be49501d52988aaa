namespace Broadsheet.Rendering.Models;

/// <summary>An uploaded logo, or the picture of a setting, section or topic.</summary>
internal sealed record ImageModel
{
    /// <summary>The file.</summary>
    public required string Url { get; init; }

    /// <summary>Its width in pixels, if known.</summary>
    public int? Width { get; init; }

    /// <summary>Its height in pixels, if known.</summary>
    public int? Height { get; init; }
}
