using Broadsheet.Clients.Ingestion;

namespace Broadsheet.Admin.Removals;

/// <summary>The progress of a picture's kill: each place that had the picture, and whether it is gone there.</summary>
/// <param name="Id">The picture's id in the media library.</param>
/// <param name="KilledAt">Time at which Storage confirmed the kill.</param>
/// <param name="Targets">Storage, each gateway, and the CDN.</param>
internal sealed record PictureRemovalReport(string Id, DateTimeOffset KilledAt, IReadOnlyList<RemovalTarget> Targets)
{
    /// <summary>Whether the picture is gone everywhere.</summary>
    public bool IsComplete => Targets.All(target => target.State == RemovalTarget.Done);
}
