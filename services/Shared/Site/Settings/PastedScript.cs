namespace Broadsheet.Site.Settings;

/// <summary>A script of an analytics service.</summary>
/// <param name="Source">Its URL; null if it is inline.</param>
/// <param name="Code">The code of an inline one.</param>
/// <param name="Attributes">The attributes that configure it.</param>
public sealed record PastedScript(Uri? Source, string Code, IReadOnlyList<KeyValuePair<string, string>> Attributes);
