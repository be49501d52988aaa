using Broadsheet.Contracts;

namespace Broadsheet.Content.Pictures;

/// <summary>An article with the pictures that arrived in time.</summary>
/// <param name="Article">The article.</param>
/// <param name="PendingPictures">
/// Ends when the late downloads have ended; null if no picture is late or must be stored again.
/// </param>
/// <param name="ShouldRetry">A picture was fetched but could not be stored, because Storage cannot be reached.</param>
public sealed record PictureAttachResult(Article Article, Task? PendingPictures, bool ShouldRetry)
{
    /// <summary>One sentence for each picture that is missing, with the reason. Late pictures are not listed.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>One sentence for each picture that Storage has not taken, for a caller that gives up on them.</summary>
    public IReadOnlyList<string> Unstored { get; init; } = [];

    /// <summary>The instructions in the files of the fetched pictures.</summary>
    public IReadOnlyList<string> Instructions { get; init; } = [];

    /// <summary>Whether a photo was taken out of the article because of its instructions.</summary>
    public bool HasHeldPhoto { get; init; }
}
