using Broadsheet.Clients.Ingestion;

namespace Broadsheet.Publication.Pages;

/// <summary>A static page of an archive.</summary>
/// <param name="Request">Its path and content.</param>
/// <param name="TranslationGroup">A name that it shares with its translations.</param>
/// <param name="MissingMedia">Number of its media files that the import lacks; null for none.</param>
internal sealed record PageImport(PageRequest Request, string? TranslationGroup, int? MissingMedia);
