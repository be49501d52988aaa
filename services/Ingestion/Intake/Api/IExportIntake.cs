using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Takes the exports that are sent as documents. It keeps Intake from depending on Imports.</summary>
internal interface IExportIntake
{
    Task<Result<AcceptedDocument>> AcceptAsync(HttpRequest request, byte[] export, ArchiveFormat format, Uri? siteUrl);
}
