namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>Result of importing a list of sources.</summary>
/// <param name="Added">Sources added.</param>
/// <param name="Known">Sources that existed already.</param>
/// <param name="Refused">Sources that were not added, each with the reason.</param>
internal sealed record ImportReport(int Added, int Known, IReadOnlyList<string> Refused);
