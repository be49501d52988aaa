using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A stored picture.</summary>
/// <param name="Id">Its id, for <c>pictures[].mediaId</c> of an article.</param>
/// <param name="Width">Width of the stored full-size picture in pixels.</param>
/// <param name="Height">Height of the stored full-size picture in pixels.</param>
/// <param name="Focus">The focal point, which crops keep.</param>
public sealed record UploadedPicture(string Id, int Width, int Height, FocalPoint Focus)
{
    /// <summary>The caption in the file's metadata.</summary>
    public string? Caption { get; init; }

    /// <summary>The credit in the file's metadata.</summary>
    public string? Credit { get; init; }

    /// <summary>The alternative text in the file's metadata.</summary>
    public string? Alt { get; init; }

    /// <summary>
    /// The instructions in the file's metadata, where agencies write embargoes. Read them before you use the picture.
    /// </summary>
    public string? Instructions { get; init; }

    /// <summary>True if the picture moves in articles; absent for a still.</summary>
    public bool? IsAnimated { get; init; }

    /// <summary>The parts of the file that readers do not get; absent if there are none.</summary>
    public IReadOnlyList<Omission>? Omissions { get; init; }
}
