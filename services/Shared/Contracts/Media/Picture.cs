using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>
/// A picture. It has an <see cref="Address"/> or a <see cref="MediaId"/>, or neither if only its caption is known, as
/// in a page saved as text.
/// </summary>
public sealed record Picture : ExtensibleRecord
{
    /// <summary>The absolute http or https URL at its source, from which the site copies it.</summary>
    public string? Address { get; init; }

    /// <summary>
    /// Its id in the media library, as <c>POST /api/media</c> returns it. <see cref="Width"/> and <see cref="Height"/>
    /// are then those of the stored picture.
    /// </summary>
    public string? MediaId { get; init; }

    /// <summary>Description of the picture, without the credit.</summary>
    public string? Caption { get; init; }

    /// <summary>
    /// Photographer or agency, without brackets: <c>Reuters</c>; <c>Photo by AFP</c> becomes <c>AFP</c>.
    /// </summary>
    public string? Credit { get; init; }

    /// <summary>Alternative text for readers who cannot see it: empty if it is decorative, absent if unknown.</summary>
    public string? Alt { get; init; }

    /// <summary>Width in pixels, if known.</summary>
    public int? Width { get; init; }

    /// <summary>Height in pixels, if known.</summary>
    public int? Height { get; init; }

    /// <summary>
    /// The colour to show until it has loaded, as <c>#rrggbb</c>; absent if the site has no copy, or if it has
    /// transparency.
    /// </summary>
    public string? Colour { get; init; }

    /// <summary>True if the picture is an animation; otherwise absent. Read-only: the site sets it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsAnimated { get; init; }

    /// <summary>
    /// Time before which readers must not get it. An article that comes out earlier loses it. The site sets it if the
    /// photo's instructions may be an embargo that ends with the article's.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? Embargo { get; init; }

    /// <summary>The point that no crop may cut off, if known.</summary>
    public FocalPoint? Focus { get; init; }

    /// <summary>
    /// The focal point from the media library, which the URLs of crops name. It is set for rendering, and never stored.
    /// </summary>
    [JsonIgnore]
    public FocalPoint? ChosenFocus { get; init; }
}
