namespace Broadsheet.Admin.Access;

/// <summary>An API key in the list of keys, without its secret.</summary>
/// <param name="Id">Names the key in <c>/api/keys/{id}</c>; <c>settings</c> for the key from the settings.</param>
/// <param name="Label">The person or program that uses the key, as entered at its creation.</param>
/// <param name="Hint">
/// Its first characters; absent for the key from the settings and for keys of earlier releases.
/// </param>
/// <param name="MadeAt">Time of its creation; absent for the key from the settings.</param>
/// <param name="LastUsed">Time of its last use, to about a minute; absent if there was none.</param>
/// <param name="Scopes">
/// Its rights: some of <c>read</c>, <c>write</c>, <c>kill</c>, <c>operate</c>, <c>members</c>, <c>subscribers</c> and
/// <c>comments</c>.
/// </param>
/// <param name="Sections">Paths of the sections to which it is limited; absent for all.</param>
/// <param name="Policy">
/// Its review policy: <c>explicit-only</c>, <c>review-doubtful</c> or <c>review-all</c>; absent if it has none.
/// </param>
/// <param name="Profile">The agency whose conventions its articles follow; absent for none.</param>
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
