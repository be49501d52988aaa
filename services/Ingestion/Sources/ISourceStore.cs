namespace Broadsheet.Ingestion.Sources;

/// <summary>Stores sources and their state: SQLite in one process, MongoDB for many.</summary>
internal interface ISourceStore
{
    /// <summary>All sources by name.</summary>
    Task<IReadOnlyList<FeedSource>> ListAsync(CancellationToken cancellation);

    Task<FeedSource?> FindAsync(string id, CancellationToken cancellation);

    /// <summary>Adds a source. Returns false if its id exists.</summary>
    Task<bool> AddAsync(FeedSource source, CancellationToken cancellation);

    /// <summary>Changes the settings and the state of a source. Returns false if there is no such source.</summary>
    Task<bool> ReplaceAsync(FeedSource source, CancellationToken cancellation);

    /// <summary>
    /// Changes only the state, so that new settings are not overwritten. Does nothing if the source was removed.
    /// </summary>
    Task SetStateAsync(string id, SourceState state, CancellationToken cancellation);

    /// <summary>
    /// Adds a note about a source for operators. Only the newest <see cref="SourceNote.Most"/> of a source are kept.
    /// Returns false if there is a note with this key.
    /// </summary>
    Task<bool> AddNoteAsync(SourceNote note, CancellationToken cancellation);

    Task RemoveNoteAsync(SourceNote note, CancellationToken cancellation);

    /// <summary>The notes on a source, or on all of them, the newest first.</summary>
    Task<IReadOnlyList<SourceNote>> ListNotesAsync(string? sourceId, CancellationToken cancellation);

    /// <summary>
    /// Removes a source with its notes, but not its articles. Returns false if there is no such source.
    /// </summary>
    Task<bool> RemoveAsync(string id, CancellationToken cancellation);

    /// <summary>
    /// Claims the next source that is due: the one with the highest priority, and of these the one that has waited
    /// longest. Its next poll moves to <paramref name="until"/>, so that no other process polls it. Skips paused
    /// sources and busy hosts.
    /// </summary>
    Task<FeedSource?> ClaimDueAsync(
        DateTimeOffset now,
        DateTimeOffset until,
        IReadOnlyCollection<string> busyHosts,
        CancellationToken cancellation
    );
}
