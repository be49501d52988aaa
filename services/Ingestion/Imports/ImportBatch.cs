using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Entries of the spool that are imported together.</summary>
internal sealed record ImportBatch
{
    public List<ArchiveTerm> Terms { get; init; } = [];
    public List<ImportPost> Posts { get; init; } = [];

    /// <summary>Batches with comments have nothing else, and come after the others.</summary>
    public CommentBatch? Comments { get; init; }

    /// <summary>Old URLs of the home page, if the old site stood in a folder of its host.</summary>
    public List<string> HomeUrls { get; init; } = [];

    /// <summary>The pages that make room for the export's items. Only the first batch has them.</summary>
    public List<PageMove> Moves { get; init; } = [];

    /// <summary>The lines of the report that belong to none of its posts.</summary>
    public List<ImportNote> Notes { get; init; } = [];

    /// <summary>Number of its old URLs that the dry run expects to fail.</summary>
    public int FailingUrls { get; init; }
}
