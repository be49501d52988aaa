using Broadsheet.Contracts;

namespace Broadsheet.Content.Pictures;

/// <summary>An article with the pictures that arrived in time.</summary>
/// <param name="Article">The article.</param>
/// <param name="PendingPictures">Ends when the late pictures have arrived or failed; null if none are late.</param>
/// <param name="ShouldRetry">A picture was fetched but could not be stored, because Storage cannot be reached.</param>
public sealed record PictureAttachResult(Article Article, Task? PendingPictures, bool ShouldRetry)
{
    /// <summary>One sentence for each picture that is missing, with the reason. Late pictures are not listed.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];
}
