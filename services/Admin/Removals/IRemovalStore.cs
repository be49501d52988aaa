using Broadsheet.Contracts;

namespace Broadsheet.Admin.Removals;

/// <summary>
/// Receipts of processes for withdrawn articles, and the processes that are expected to send them: SQLite in one
/// process, MongoDB for many.
/// </summary>
internal interface IRemovalStore
{
    /// <summary>Records that a process is running. A report of a process that stops removes it.</summary>
    Task RecordAsync(ProcessReported reported, CancellationToken cancellation);

    /// <summary>
    /// Records that a process no longer serves an article. Its first receipt for a version counts, but the CDN's last:
    /// a CDN can fetch the article again.
    /// </summary>
    Task RecordAsync(ArticleRemoved removed, CancellationToken cancellation);

    /// <summary>Processes that have reported since a time.</summary>
    Task<IReadOnlyList<ProcessReported>> ListProcessesAsync(DateTimeOffset since, CancellationToken cancellation);

    /// <summary>The latest receipt of each process for an article.</summary>
    Task<IReadOnlyList<ArticleRemoved>> ListRemovalsAsync(string articleId, CancellationToken cancellation);
}
