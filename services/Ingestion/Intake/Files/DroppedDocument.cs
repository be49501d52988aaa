using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;

namespace Broadsheet.Ingestion.Intake.Files;

/// <summary>Files of the drop folder that belong together, and their document.</summary>
/// <param name="Files">The document's file first, then those with its pictures and further parts.</param>
/// <param name="Content">The document, or the reason why it cannot be read.</param>
internal sealed record DroppedDocument(IReadOnlyList<FileInfo> Files, Result<AgencyDocument> Content);
