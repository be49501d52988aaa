using Broadsheet.Clients.Ingestion;

namespace Broadsheet.Admin.Removals;

/// <summary>Progress of a picture's kill, like the <see cref="KillReport"/> of an article.</summary>
/// <param name="Id">Id of the picture.</param>
/// <param name="KilledAt">Time at which Storage confirmed the kill.</param>
/// <param name="Targets">Storage, each gateway, and the CDN.</param>
internal sealed record PictureRemovalReport(string Id, DateTimeOffset KilledAt, IReadOnlyList<RemovalTarget> Targets)
{
    /// <summary>Whether the picture is gone everywhere.</summary>
    public bool IsComplete => Targets.All(target => target.State == RemovalTarget.Done);
}
