namespace Broadsheet.Contracts;

/// <summary>The latest imports.</summary>
/// <param name="Imports">The imports, the newest first.</param>
/// <param name="LargestExport">Largest export that the site takes, in bytes.</param>
public sealed record ArchiveImportList(IReadOnlyList<ArchiveImport> Imports, long LargestExport);
