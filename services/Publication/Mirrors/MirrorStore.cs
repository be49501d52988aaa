using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Mirrors;

/// <summary>Stores the states of mirrors. One small record, so that each change is one atomic write.</summary>
internal sealed class MirrorStore(DocumentCollection<MirrorRecord> records)
{
    // Backups have the states one by one, without the secret.
    public static readonly DocumentSchema<MirrorRecord> Schema = new("mirrors")
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };

    public async Task<MirrorSnapshot> ReadSnapshotAsync(CancellationToken cancellation) =>
        (await records.FindAsync(MirrorRecord.OnlyId, cancellation))?.States()
        ?? await ChangeAsync("", state => state, cancellation);

    /// <summary>Changes the state of one mirror and returns all states. An equal state is not written.</summary>
    public async Task<MirrorSnapshot> ChangeAsync(
        string host,
        Func<MirrorState, MirrorState> change,
        CancellationToken cancellation
    )
    {
        MirrorRecord Change(MirrorRecord? known) => (known ?? MirrorRecord.Create()).With(host, change);
        return (await records.UpsertAsync(MirrorRecord.OnlyId, Change, cancellation))!.States();
    }
}
