namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>Result of importing a list of sources.</summary>
/// <param name="Added">Number of feeds in the list that became new sources.</param>
/// <param name="Known">Number of feeds in the list that were sources already.</param>
/// <param name="Refused">Sources that were not added, each with the reason.</param>
internal sealed record ImportReport(int Added, int Known, IReadOnlyList<string> Refused);
