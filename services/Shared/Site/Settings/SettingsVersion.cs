namespace Broadsheet.Site.Settings;

/// <summary>A version of the site's settings, as the API shows it.</summary>
/// <param name="Version">Its number. Version 1 has the configured values alone.</param>
/// <param name="Settings">The values that apply with this version.</param>
public sealed record SettingsVersion(int Version, SiteSettings Settings)
{
    /// <summary>
    /// The settings that cannot be changed here, each with the place that fixes it: <c>publication.json</c> or
    /// <c>environment</c>, which includes the command line.
    /// </summary>
    public IReadOnlyDictionary<string, string> Fixed { get; init; } = new Dictionary<string, string>();

    /// <summary>Time of the change; absent for version 1.</summary>
    public DateTimeOffset? ChangedAt { get; init; }

    /// <summary>The person or key that made it; absent for version 1.</summary>
    public string? ChangedBy { get; init; }

    /// <summary>The earlier version that this one restored.</summary>
    public int? RestoredFrom { get; init; }

    /// <summary>Differences from the version before.</summary>
    public IReadOnlyList<SettingChange> Changes { get; init; } = [];

    /// <summary>Doubts about the change, one sentence each; absent if there are none.</summary>
    public IReadOnlyList<string>? Warnings { get; init; }
}
