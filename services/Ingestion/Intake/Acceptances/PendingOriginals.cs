using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// Gives a new translation the restriction of an original that is still on its way to Storage. The translation may
/// arrive there first, and Storage would then publish all of it.
/// </summary>
internal static class PendingOriginals
{
    private const int PageSize = 200;

    /// <summary>The batch, with restrictions added to its new translations.</summary>
    public static async Task<IReadOnlyList<Acceptance>> RestrictTranslationsAsync(
        IReadOnlyList<Acceptance> batch,
        IAcceptanceStore store,
        CancellationToken cancellation
    )
    {
        var translations = new List<Acceptance>();
        foreach (var acceptance in batch.Where(one => one.Article is { TranslationOf: not null, RestrictedTo: null }))
            // An editor may have made a stored translation free.
            if (await store.FindAsync(acceptance.ArticleId, cancellation) is not { Version: > 0 })
                translations.Add(acceptance);
        if (translations is [])
            return batch;

        var ids = translations.Select(translation => translation.Article!.TranslationOf!.Id).ToHashSet();
        var waiting = await ListWaitingAsync(ids, store, cancellation);
        var accepted = batch.ToList();
        foreach (var translation in translations)
        {
            var id = translation.Article!.TranslationOf!.Id;
            var original = waiting
                .Concat(accepted)
                .LastOrDefault(one => one.ArticleId == id && one.Article?.RestrictedTo is not null);
            if (original?.Article is { RestrictedTo: [_, ..] } restricted)
                accepted[accepted.IndexOf(translation)] = Restrict(translation, restricted, original.Origin);
        }
        // One may be the original of another that came before it.
        return accepted.SequenceEqual(batch) ? batch : await RestrictTranslationsAsync(accepted, store, cancellation);
    }

    private static Acceptance Restrict(Acceptance translation, Article original, CopyOrigin? originalOrigin)
    {
        var article = RestrictedPictures.KeepHidden(
            original,
            translation.Article! with
            {
                RestrictedTo = original.RestrictedTo,
            }
        );
        var origin = (translation.Origin ?? new()) with { IsRestrictionImplied = originalOrigin?.IsRestrictionImplied };
        return translation with { Article = article, Origin = origin };
    }

    private static async Task<List<Acceptance>> ListWaitingAsync(
        HashSet<string> ids,
        IAcceptanceStore store,
        CancellationToken cancellation
    )
    {
        // Usually none waits, and the backlog need not be read.
        var count = (await Task.WhenAll(ids.Select(id => store.CountWaitingAsync(id, cancellation)))).Sum();
        var found = new List<Acceptance>();
        var after = Guid.Empty;
        while (found.Count < count && await store.ListWaitingAsync(after, PageSize, cancellation) is [_, ..] page)
        {
            found.AddRange(page.Where(acceptance => ids.Contains(acceptance.ArticleId)));
            after = page[^1].Id;
        }
        return found;
    }
}
