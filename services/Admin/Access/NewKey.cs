namespace Broadsheet.Admin.Access;

/// <summary>A new key.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Key">The key itself, which is never shown again.</param>
/// <param name="Label">The operator's name for it.</param>
/// <param name="MadeAt">Time of its creation.</param>
/// <param name="Scopes">Its rights, see <see cref="KeyScope"/>.</param>
/// <param name="Sections">Paths of the sections to which it is limited; null for all.</param>
/// <param name="Policy">Its review policy.</param>
/// <param name="Profile">The agency whose conventions its articles follow; null for none.</param>
internal sealed record NewKey(
    string Id,
    string Key,
    string? Label,
    DateTimeOffset MadeAt,
    IReadOnlyList<string> Scopes,
    IReadOnlyList<string>? Sections = null,
    string? Policy = null,
    string? Profile = null
);
