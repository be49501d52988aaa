namespace Broadsheet.Contracts;

/// <summary>A media file that an import needs.</summary>
/// <param name="Id">Upload the file with it, as <c>FILE</c> in <c>PUT /api/imports/ID/media/FILE</c>.</param>
/// <param name="Url">Its URL at the old site.</param>
/// <param name="Paths">
/// Endings of the paths under which a copy of the old site's folder may have it, the best first:
/// <c>2026/05/harbour.jpg</c>.
/// </param>
public sealed record ImportFile(string Id, string Url, IReadOnlyList<string> Paths);
