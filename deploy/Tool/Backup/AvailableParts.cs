namespace Broadsheet.Tool.Backup;

/// <summary>The answer of <c>GET /api/backup</c>.</summary>
/// <param name="Empty">Whether the site has no article yet.</param>
/// <param name="Parts">The parts that the site has, in the order in which they must be read.</param>
/// <param name="Removable">The parts whose records can be removed; null if the site's release cannot do that.</param>
internal sealed record AvailableParts(bool Empty, IReadOnlyList<string> Parts, IReadOnlyList<string>? Removable);
