namespace Broadsheet.Commands.Backup;

/// <summary>One kind of record in a backup.</summary>
/// <param name="Name">Name of the part, such as <c>articles</c>.</param>
/// <param name="Count">Number of records. Except for articles, it may count replaced ones until a full run.</param>
/// <param name="Segments">SHA-256 of the content of each segment in hex, which is also its file name.</param>
internal sealed record PartManifest(string Name, long Count, IReadOnlyList<string> Segments);
