namespace Broadsheet.Ingestion.Admin.Mirrors;

/// <summary>
/// Stores the states of mirrors: SQLite in one process, MongoDB for many. One small record, so that each change
/// is one atomic write.
/// </summary>
internal interface IMirrorStore
{
    /// <summary>Reads the states of all mirrors.</summary>
    Task<MirrorSnapshot> ReadSnapshotAsync(CancellationToken cancellation);

    /// <summary>
    /// Changes the state of one mirror and returns all states. If <paramref name="change"/> changes nothing, nothing is
    /// written.
    /// </summary>
    Task<MirrorSnapshot> ChangeAsync(
        string host,
        Func<MirrorState, MirrorState> change,
        CancellationToken cancellation
    );
}
