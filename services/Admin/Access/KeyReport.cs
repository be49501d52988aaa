namespace Broadsheet.Admin.Access;

/// <summary>A key as operators see it, without the key itself.</summary>
/// <param name="Id">Its id; <c>settings</c> for the key from the settings.</param>
/// <param name="Label">The operator's name for it.</param>
/// <param name="Hint">Its first characters; null for the key from the settings and for keys of earlier
/// releases.</param>
/// <param name="MadeAt">Time of its creation; null for the key from the settings.</param>
/// <param name="LastUsed">Time of its last use, to about a minute; null if there was none.</param>
/// <param name="Scopes">Its rights, see <see cref="KeyScope"/>.</param>
/// <param name="Sections">Paths of the sections to which it is limited; null for all.</param>
/// <param name="Policy">Its review policy.</param>
/// <param name="Profile">The agency whose conventions its articles follow; null for none.</param>
internal sealed record KeyReport(
    string Id,
    string? Label,
    string? Hint,
    DateTimeOffset? MadeAt,
    DateTimeOffset? LastUsed,
    IReadOnlyList<string> Scopes,
    IReadOnlyList<string>? Sections = null,
    string? Policy = null,
    string? Profile = null
)
{
    /// <summary>For the key from the settings: the id that <c>GET /api/me</c> and the audit log give it.</summary>
    public string? CallerId { get; init; }
}
