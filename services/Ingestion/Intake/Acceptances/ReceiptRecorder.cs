using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>Records Storage's receipts, whichever way they came, and deletes their acceptances.</summary>
internal sealed class ReceiptRecorder(IAcceptanceStore store, Outbox outbox, ISourceNotes notes, TimeProvider time)
{
    public async Task RecordAsync(IReadOnlyList<ArticleStored> receipts, CancellationToken cancellation)
    {
        // This must come before the acceptance is deleted, because until then the event is repeated after a failure.
        foreach (var conflict in receipts.Select(receipt => receipt.Conflict).OfType<CopyConflict>())
            await notes.AddAsync(conflict, cancellation);
        await Task.WhenAll(receipts.Select(receipt => store.RecordAsync(receipt, cancellation)));
        outbox.MarkAnswered(receipts.Select(receipt => receipt.ReceiptId));
        var now = time.Now();
        foreach (var receipt in receipts.Where(receipt => receipt.ReceiptId != Guid.Empty))
            SiteMetrics.RecordStep("stored", Acceptance.GetTime(receipt.ReceiptId), now);
    }
}
