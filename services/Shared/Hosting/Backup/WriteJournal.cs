namespace Broadsheet.Hosting.Backup;

/// <summary>
/// Tells a backup which records of a database were written since an earlier backup. The database itself orders the
/// writes, so neither the clock of a process nor a time within a record matters. A backup remembers its position by a
/// mark, a random name that is stored in the database: another site, or an older copy of this one, does not know it.
/// </summary>
public abstract class WriteJournal
{
    /// <summary>Number of ids that are read at once.</summary>
    protected const int PageSize = 500;

    /// <summary>
    /// Marks and entries are deleted after this time. The tool reads everything before it has passed.
    /// </summary>
    protected static readonly TimeSpan Retention = TimeSpan.FromDays(35);

    /// <summary>
    /// A mark counts only for the release that made it, because another may store records differently.
    /// </summary>
    protected static string Release => $"{ProductVersion.Current}+{ProductVersion.Revision}";

    /// <summary>Notes a write of a record that is in no tracked table, such as a picture.</summary>
    public abstract Task NoteAsync(string part, string id, CancellationToken cancellation);

    /// <summary>Notes that a part has lost a record or some words, so that the next backup reads all of it.</summary>
    public Task NoteRemovalAsync(string part, CancellationToken cancellation) => NoteAsync(part, "", cancellation);

    /// <summary>
    /// Runs a write between two notes: the process may end after it, and a backup may begin before it.
    /// </summary>
    public async Task NoteAroundAsync(string part, string id, Func<Task> write, CancellationToken cancellation)
    {
        await NoteAsync(part, id, cancellation);
        await write();
        await NoteAsync(part, id, CancellationToken.None);
    }

    /// <summary>Returns a new mark. Every write that a read after this call misses counts as later.</summary>
    public abstract Task<string> CreateMarkAsync(CancellationToken cancellation);

    /// <summary>
    /// Returns the mark for the next backup. On a full disk that is the earlier mark, which costs no write: the next
    /// backup then reads some records again.
    /// </summary>
    public async Task<string> RenewMarkAsync(string earlier, CancellationToken cancellation)
    {
        try
        {
            return await CreateMarkAsync(cancellation);
        }
        catch (Exception exception) when (IsDiskFull(exception))
        {
            return earlier;
        }
    }

    protected abstract bool IsDiskFull(Exception exception);

    /// <summary>
    /// Pages with the ids of a part's records that were written after a mark. An id may come twice, or without need.
    /// Null if all records must be read: the mark is unknown, or the part has lost a record since.
    /// </summary>
    public abstract Task<IAsyncEnumerable<IReadOnlyList<string>>?> FindChangesAsync(
        string part,
        string mark,
        CancellationToken cancellation
    );
}
