using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion;

/// <summary>Deletes items in review, waiting copies, and the headlines in reports of sources.</summary>
internal sealed class IngestionEraser(
    DocumentCollection<ReviewItem> reviews,
    DocumentCollection<ChangeLog.Entry> changes,
    DocumentCollection<LatePictures> latePictures,
    IAcceptanceStore acceptances,
    ISourceStore sources
) : ModuleEraser
{
    private const int MaxWaiting = 1_000;

    public override async Task<IEnumerable<string>> FindEditedAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    ) =>
        (await reviews.ListAsync(new(ReviewItem.ById.In(articleIds)), cancellation))
            .Where(item => item.State == ReviewItem.Waiting)
            .Select(item => item.Id);

    public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        var (ids, media) = erasure;
        await reviews.RemoveAsync(ReviewItem.ById.In(ids), cancellation);
        await changes.RemoveAsync(ChangeLog.Entry.ById.In(ids), cancellation);
        await latePictures.RemoveAsync(LatePictures.ByArticleId.In(ids), cancellation);
        await DeleteFromSourcesAsync(ids, cancellation);

        var used = new HashSet<string>();
        var inReview = await reviews.ListAsync(new(ReviewItem.ByState.Is(ReviewItem.Waiting)), cancellation);
        var accepted = await acceptances.ListWaitingAsync(Guid.Empty, MaxWaiting, cancellation);
        var isErased = accepted.ToLookup(one => ids.Contains(one.Article?.Id));
        foreach (var copy in isErased[true])
            await acceptances.RemoveAsync(copy.Id, cancellation);
        foreach (
            var article in inReview
                .Select(item => item.Pending?.Article)
                .Concat(isErased[false].Select(one => one.Article))
        )
        {
            var json = JsonSerializer.Serialize(article, JsonDefaults.Options);
            used.UnionWith(media.Where(id => json.Contains(id, StringComparison.Ordinal)));
        }
        return used;
    }

    private async Task DeleteFromSourcesAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        foreach (var note in await sources.ListNotesAsync(null, cancellation))
            if (ids.Any(note.Key.Contains))
                await sources.RemoveNoteAsync(note, cancellation);
        foreach (var source in await sources.ListAsync(cancellation))
            if (
                source.State.Latest.Where(one => !ids.Contains(one.Id)).ToList() is var rest
                && rest.Count < source.State.Latest.Count
            )
                await sources.SetStateAsync(source.Id, source.State with { Latest = rest }, cancellation);
    }
}
