namespace Broadsheet.Site.Settings;

/// <summary>Reads the names of time zones as people type them.</summary>
public static class TimeZoneIds
{
    /// <summary>The zone's IANA name in its own spelling, which browsers need too; null if there is no such zone.</summary>
    public static string? Find(string? name)
    {
        name = name?.Trim();
        if (string.IsNullOrEmpty(name))
            return null;
        // .NET ignores the letter case only of zones that it has loaded, so the result would depend on earlier calls.
        var zone = TimeZoneInfo.TryFindSystemTimeZoneById(name, out var exact)
            ? exact
            : TimeZoneInfo
                .GetSystemTimeZones()
                .FirstOrDefault(other => other.Id.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (zone is null or { HasIanaId: true })
            return zone?.Id;
        return TimeZoneInfo.TryConvertWindowsIdToIanaId(zone.Id, out var id) ? id : null;
    }
}
