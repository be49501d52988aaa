using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Mirrors;

/// <summary>
/// Stores the states of mirrors in one small record, so that each change is one atomic write. Their site record is
/// derived from it, because earlier releases read and write only this one, during an upgrade and after a rollback.
/// </summary>
internal sealed class MirrorStore(DocumentCollection<MirrorRecord> records)
{
    // Backups have the states one by one.
    public static readonly DocumentSchema<MirrorRecord> Schema = new("mirrors")
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };

    public async Task<MirrorRecord> ReadSnapshotAsync(CancellationToken cancellation) =>
        await records.FindAsync(MirrorRecord.OnlyId, cancellation)
        ?? await ChangeAsync("", state => state, cancellation);

    /// <summary>Changes the state of one mirror and returns all states. An equal state is not written.</summary>
    public async Task<MirrorRecord> ChangeAsync(
        string host,
        Func<MirrorState, MirrorState> change,
        CancellationToken cancellation
    )
    {
        MirrorRecord Change(MirrorRecord? known) => (known ?? MirrorRecord.Create()).With(host, change);
        return (await records.UpsertAsync(MirrorRecord.OnlyId, Change, cancellation))!;
    }
}
