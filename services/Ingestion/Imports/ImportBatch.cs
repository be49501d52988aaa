using Broadsheet.Formats.Archives;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Entries of the spool that are imported together.</summary>
internal sealed record ImportBatch
{
    public List<ArchiveTerm> Terms { get; init; } = [];
    public List<ImportPost> Posts { get; init; } = [];

    /// <summary>Old URLs of the home page, if the old site stood in a folder of its host.</summary>
    public List<string> HomeUrls { get; init; } = [];
}
