using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Threads of the spool that go to Audience in one request.</summary>
internal sealed record CommentBatch
{
    public List<ImportThread> Threads { get; init; } = [];

    /// <summary>In the last batch, the numbers of the comments that were not spooled; null in the others.</summary>
    public ImportCommentCounts? Rest { get; init; }
}
