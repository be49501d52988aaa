using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>Keeps for the receipts what was removed from or changed in the newest copy of an article.</summary>
internal sealed class ChangeLog(DocumentCollection<ChangeLog.Entry> entries)
{
    public static readonly DocumentSchema<Entry> Schema = new("changes")
    {
        Holds = HeldData.Article,
        Merge = (_, restored) => restored,
    };

    /// <param name="Id">Id of the article.</param>
    /// <param name="Fingerprint">The copy that was changed. So a later copy without changes needs no write.</param>
    /// <param name="Changes">One sentence each.</param>
    internal sealed record Entry(string Id, string? Fingerprint, IReadOnlyList<string> Changes)
        : ExtensibleRecord,
            IDocument;

    /// <summary>Adds to the changes of a copy, in place of those of another copy.</summary>
    public Task AddAsync(
        string articleId,
        string? fingerprint,
        IReadOnlyList<string> changes,
        CancellationToken cancellation
    ) =>
        changes.Count == 0
            ? Task.CompletedTask
            : entries.UpsertAsync(
                articleId,
                known =>
                    new(
                        articleId,
                        fingerprint,
                        known is not null && known.Fingerprint == fingerprint
                            ? [.. known.Changes.Union(changes)]
                            : changes
                    ),
                cancellation
            );

    /// <summary>The changes of a copy; null if there are none.</summary>
    public async Task<IReadOnlyList<string>?> FindAsync(
        string articleId,
        string? fingerprint,
        CancellationToken cancellation
    ) =>
        await entries.FindAsync(articleId, cancellation) is { } entry && entry.Fingerprint == fingerprint
            ? entry.Changes
            : null;
}
