using Broadsheet.Hosting.Disk;
using Lucene.Net.Index;

namespace Broadsheet.Search.Indexing;

/// <summary>Lets the index work on a full disk.</summary>
internal static class IndexCommits
{
    /// <summary>
    /// Commits all changes. False if the disk is full: they then stay in memory, where searches see them, and a restart
    /// reads them from Storage again.
    /// </summary>
    public static bool TryCommit(this IndexWriter writer)
    {
        try
        {
            if (writer.HasUncommittedChanges())
                writer.Commit();
            return true;
        }
        catch (IOException exception) when (DiskFullException.IsReason(exception))
        {
            return false;
        }
    }
}
