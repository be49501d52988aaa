namespace Broadsheet.Site.Settings;

/// <summary>A changed setting. A value that is no text is given as its JSON.</summary>
/// <param name="Field">Name of the setting, such as <c>timeZone</c>.</param>
/// <param name="From">The value before the change, as text or JSON.</param>
/// <param name="To">The value after the change, as text or JSON.</param>
public sealed record SettingChange(string Field, string From, string To);
