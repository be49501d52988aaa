using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Policy;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Keeps an article under embargo while its update waits for review. The update may extend the embargo, and the stored
/// version must not appear at the old time meanwhile.
/// </summary>
internal sealed class EmbargoHold(StorageClient storage, IAcceptanceStore acceptances, Outbox outbox, TimeProvider time)
{
    /// <summary>The end of an embargo that only a decision ends.</summary>
    public static readonly DateTimeOffset UntilDecided = new(2200, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>
    /// Postpones the stored version, if it is under embargo. Returns the update with a sentence about that, and the end
    /// that the embargo had; null if nothing was postponed.
    /// </summary>
    /// <exception cref="OutageException">Storage does not answer, or an earlier write has not reached it.</exception>
    public async Task<(PendingArticle Update, DateTimeOffset? End)> PostponeAsync(
        PendingArticle update,
        CancellationToken cancellation
    )
    {
        var state = await storage.FindSettledStateAsync(update.Article.Id, cancellation).OrNullIfMissingAsync();
        if (state is null || FindEmbargo(state, update) is not { } end)
            return (update, null);
        if (end != UntilDecided)
            update = EarlierHold.KeepEmbargo(update, end, time.Now());
        // An embargo field is explicit, so it counts without a person.
        var isTimed = update.Article.Embargo is not null && update.Doubts.All(PolicyHold.IsReason);
        var until = isTimed ? update.Article.Embargo!.Value : UntilDecided;
        if (until > end)
            await SendAsync(state.Article, update, until, cancellation);
        return until < end ? (update, null)
            : isTimed ? (until == end ? update : Say($"Its earlier version now appears at {until:u}."), end)
            : (Say("Its earlier version stays under embargo until this one is released or rejected."), end);

        PendingArticle Say(string sentence) => update with { HoldNotice = sentence };
    }

    /// <summary>Gives the stored version its embargo back, because its update is rejected.</summary>
    public async Task RestoreAsync(PendingArticle update, DateTimeOffset end, CancellationToken cancellation)
    {
        var state = await storage.FindSettledStateAsync(update.Article.Id, cancellation).OrNullIfMissingAsync();
        // A later time from the source's own embargo field stays.
        if (state is not null && FindEmbargo(state, update) == UntilDecided)
            await SendAsync(state.Article, update, new[] { end, update.Article.Embargo ?? end }.Max(), cancellation);
    }

    // An embargo that the desk has set is the desk's to change, and so is an article that another source leads.
    private static DateTimeOffset? FindEmbargo(ArticleState state, PendingArticle update) =>
        state is { State: ArticleStates.Embargoed, Article.Embargo: { } end }
        && state.Article.Id == update.Article.Id
        && (!state.IsKeptByDesk || update.Origin?.IsDesk == true)
            ? end
            : null;

    // The stored text goes in as a copy with the update's times, so that the update can follow it.
    private async Task SendAsync(
        Article stored,
        PendingArticle update,
        DateTimeOffset until,
        CancellationToken cancellation
    )
    {
        var copy = stored with
        {
            Version = 0,
            Path = null,
            Names = update.Article.Names,
            FirstPublished = update.Article.FirstPublished,
            Updated = update.Article.Updated,
            Embargo = until,
        };
        var fingerprint = (await acceptances.FindAsync(stored.Id, cancellation))?.Fingerprint;
        var origin = update.Origin is null ? null : update.Origin with { IsEmbargoKept = null };
        await outbox.AcceptAsync([new PendingArticle(copy, fingerprint, update.Rank, origin)], cancellation);
    }
}
