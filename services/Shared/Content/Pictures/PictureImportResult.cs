using Broadsheet.Contracts;

namespace Broadsheet.Content.Pictures;

/// <summary>
/// Result of importing a picture: the master, or the reason for a failure, or a request to try again because Storage
/// could not be reached.
/// </summary>
public sealed record PictureImportResult(Medium? Medium, string? Reason = null, bool ShouldRetry = false)
{
    /// <summary>Whether the picture was killed. The article must then not show it at all.</summary>
    public bool IsKilled { get; init; }

    /// <summary>The instructions in a fetched file; null if it has none, or was found by its id.</summary>
    public string? Instructions { get; init; }
}
