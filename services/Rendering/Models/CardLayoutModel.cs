namespace Broadsheet.Rendering.Models;

/// <summary>The form of a card in the built-in design.</summary>
internal sealed record CardLayoutModel
{
    /// <summary><c>lead</c>, <c>large</c>, <c>minor</c>, <c>view</c> (opinion) or nil.</summary>
    public string? Class { get; init; }

    /// <summary>A size for <c>picture_tag</c>; nil if it shows no picture.</summary>
    public string? PictureSize { get; init; }

    /// <summary>Whether its picture is on the first screen.</summary>
    public bool IsFirst { get; init; }

    /// <summary>Whether the section stands above the headline.</summary>
    public bool HasSection { get; init; }

    /// <summary>Whether the first author stands there instead.</summary>
    public bool HasAuthor { get; init; }

    /// <summary>Whether it shows the standfirst.</summary>
    public bool HasStandfirst { get; init; }

    /// <summary>Whether the authors stand beside the time.</summary>
    public bool HasByline { get; init; }

    /// <summary>Whether the section stands beside the time.</summary>
    public bool HasSectionBeside { get; init; }
}
