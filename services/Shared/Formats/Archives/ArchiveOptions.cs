using Broadsheet.Formats.Archives.Ghost;

namespace Broadsheet.Formats.Archives;

/// <summary>Facts about the old site that its export may lack.</summary>
public sealed record ArchiveOptions
{
    /// <summary>URL of the old site, used if the export names none. Ghost's never does.</summary>
    public Uri? SiteUrl { get; init; }

    /// <summary>The permalinks of a Ghost site, which its export lacks.</summary>
    public GhostRoutes Routes { get; init; } = GhostRoutes.None;

    /// <summary>Zone of local times, used if the export does not show their offset. Null for UTC.</summary>
    public TimeZoneInfo? TimeZone { get; init; }

    /// <summary>
    /// Names of shortcodes, blocks and custom fields that an editor has declared to guard no text. They no longer send
    /// a post to review. The guards of known membership plugins cannot be declared harmless.
    /// </summary>
    public IReadOnlyCollection<string> HarmlessNames { get; init; } = [];

    /// <summary>The access levels of the new site. A post for other readers is held for review.</summary>
    public IReadOnlyCollection<string> AccessLevels { get; init; } = [];

    /// <summary>The level for posts that a membership plugin of WordPress guards. Null holds them for review.</summary>
    public string? RestrictTo { get; init; }

    /// <summary>Whether the comments will be read, so that the notes do not list them as a loss.</summary>
    public bool ReadsComments { get; init; }

    /// <summary>Gives the id that a tier with this slug has on the new site.</summary>
    public Func<string, string> GetTierId { get; init; } = slug => slug;
}
