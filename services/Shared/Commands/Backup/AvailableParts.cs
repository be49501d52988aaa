using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>The answer of <c>GET /api/backup</c>.</summary>
/// <param name="Empty">Whether the site has no article yet.</param>
/// <param name="Parts">The parts that the site has, in the order in which they must be read.</param>
/// <param name="Removable">The parts whose records can be removed; null if the site's release cannot do that.</param>
internal sealed record AvailableParts(bool Empty, IReadOnlyList<string> Parts, IReadOnlyList<string>? Removable)
{
    /// <summary>Whether the site is the real one; null if its release remembers no address.</summary>
    public AddressReport? Address { get; init; }

    /// <summary>The service that stores each part; null if the site's release does not say.</summary>
    public IReadOnlyDictionary<string, string>? Services { get; init; }

    /// <summary>Whether the site is in the middle of an upgrade, and may not know all its changes.</summary>
    public bool HasMixedReleases { get; init; }

    /// <summary>The parts whose records the site never removes; null if its release does not say.</summary>
    public IReadOnlyList<string>? Permanent { get; init; }

    /// <summary>The services whose data a backup has, and which the site lacks.</summary>
    public List<OptionalService> ListMissingServices(BackupManifest manifest) =>
        [
            .. OptionalService.All.Where(service =>
                !Parts.Any(service.Stores) && manifest.Parts.Any(part => part.Count > 0 && service.Stores(part.Name))
            ),
        ];
}
