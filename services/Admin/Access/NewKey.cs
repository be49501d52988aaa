namespace Broadsheet.Admin.Access;

/// <summary>An API key that has just been created, with its secret.</summary>
/// <param name="Id">Names the key in <c>/api/keys/{id}</c>. It is no secret.</param>
/// <param name="Key">The secret to send as <c>Authorization: Bearer</c>. It is never shown again.</param>
/// <param name="Label">The person or program that uses the key, as entered in the request.</param>
/// <param name="MadeAt">Time of its creation.</param>
/// <param name="Scopes">
/// Its rights: some of <c>read</c>, <c>write</c>, <c>kill</c>, <c>operate</c>, <c>members</c>, <c>subscribers</c> and
/// <c>comments</c>.
/// </param>
/// <param name="Sections">Paths of the sections to which it is limited; absent for all.</param>
/// <param name="Policy">
/// Its review policy: <c>explicit-only</c>, <c>review-doubtful</c> or <c>review-all</c>; absent if it has none.
/// </param>
/// <param name="Profile">The agency whose conventions its articles follow; absent for none.</param>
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
