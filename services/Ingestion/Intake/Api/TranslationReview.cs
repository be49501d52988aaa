using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Keeps a new translation from going out free or early while its original is unknown, erased or in review. Storage
/// passes on the restriction and the embargo of an original, but only of one that it has.
/// </summary>
internal sealed class TranslationReview(
    IAcceptanceStore acceptances,
    DocumentCollection<ReviewItem> reviews,
    RestrictionCheck restrictions,
    TimeProvider time
)
{
    private const string Reason =
        "translationOf: the original is not published and may be restricted, so the translation waits in review. "
        + "Publish the original first, or give restrictedTo.";

    private const string EmbargoReason =
        "translationOf: the original waits in review under embargo, so the translation waits too. "
        + "Release the original first, or give an embargo.";

    /// <summary>The batch, with a doubt on each such translation.</summary>
    public async Task<IReadOnlyCollection<PendingArticle>> HoldAsync(
        IReadOnlyCollection<PendingArticle> batch,
        CancellationToken cancellation
    )
    {
        var held = await Task.WhenAll(
            batch.Select(async pending =>
                await FindReasonAsync(pending, batch, cancellation) is { } reason
                    ? pending with
                    {
                        Doubts = [.. pending.Doubts, reason],
                        Changes = [.. pending.Changes, reason],
                    }
                    : pending
            )
        );
        // A held translation may be the original of another.
        return held.SequenceEqual(batch) ? batch : await HoldAsync(held, cancellation);
    }

    /// <summary>Gives a translation that is released first the restriction of its waiting original.</summary>
    public async Task<PendingArticle> InheritAsync(PendingArticle translation, CancellationToken cancellation)
    {
        var seen = new HashSet<string>();
        var source = translation;
        while (
            source is { Article: { RestrictedTo: null, TranslationOf: { } link } }
            && source.Doubts.Contains(Reason)
            && seen.Add(link.Id)
        )
            source = (await reviews.FindAsync(link.Id, cancellation))?.Pending;
        if (seen.Count == 0 || source?.Article is not { RestrictedTo: [_, ..] levels } original)
            return translation;
        return translation with
        {
            Article = RestrictedPictures.KeepHidden(original, translation.Article with { RestrictedTo = levels }),
            Changes =
            [
                .. translation.Changes,
                $"restrictedTo: set to {string.Join(", ", levels)}, as in its original.",
            ],
        };
    }

    private async Task<string?> FindReasonAsync(
        PendingArticle pending,
        IReadOnlyCollection<PendingArticle> batch,
        CancellationToken cancellation
    )
    {
        if (pending.Article is not { TranslationOf: { } link, Status: ArticleStatus.Published } article)
            return null;
        var original = batch.LastOrDefault(other => other.Article.Id == link.Id);
        if (
            pending.Doubts.Contains(Reason)
            || pending.Doubts.Contains(EmbargoReason)
            || original is { Doubts: [] }
            || await acceptances.FindAsync(link.Id, cancellation) is { Version: not Erasure.Version }
            || await acceptances.FindAsync(pending.Article.Id, cancellation) is not null
        )
            return null;
        original ??= (await reviews.FindAsync(link.Id, cancellation))?.Pending;
        var mayBeRestricted = original is null
            ? restrictions.HasLevels
            : original.Article.RestrictedTo is [_, ..] || original.Doubts.Contains(Reason);
        if (article.RestrictedTo is null && mayBeRestricted)
            return Reason;
        var isEmbargoed = original?.Article.Embargo > time.Now() || original?.Doubts.Contains(EmbargoReason) == true;
        return article.Embargo is null && isEmbargoed && !article.IsAsImported() ? EmbargoReason : null;
    }
}
