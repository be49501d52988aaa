using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Sendings;

/// <summary>Decides from the records of earlier messages who is still due a sending's message.</summary>
internal sealed class RecipientSelector(Sending sending, SendingStore store, bool isSaving)
{
    /// <summary>Leaves out those who have it or, unless it is a retry, any record of it.</summary>
    public async Task<List<SendingCandidate>> SelectAsync(
        List<SendingCandidate> candidates,
        bool isRetry,
        CancellationToken cancellation
    )
    {
        var own = await FindRowsAsync(sending, candidates, cancellation);
        var open = candidates.FindAll(candidate =>
            !own[candidate.Id].Any(row => IsReached(row) || (!isRetry && row.GetReaderId() == candidate.Id))
        );
        return sending.Kind == MessageKind.Correction
            ? await SelectUncorrectedAsync(open, cancellation)
            : open.ConvertAll(candidate => candidate with { Newsletter = sending.Newsletter });
    }

    private async Task<List<SendingCandidate>> SelectUncorrectedAsync(
        List<SendingCandidate> candidates,
        CancellationToken cancellation
    )
    {
        var articleId = sending.ListArticleIds()[0];
        var history = candidates.ToDictionary(candidate => candidate.Id, _ => new List<Message>());
        foreach (var other in await store.ListAboutAsync(articleId, cancellation))
        {
            var isCorrection = other.Kind == MessageKind.Correction;
            if (other.IsPush != sending.IsPush || (isCorrection && other.GetFingerprint() != sending.GetFingerprint()))
                continue;
            var letter = isCorrection ? "" : other.ToLetters([articleId]);
            foreach (var rows in await FindRowsAsync(other, candidates, cancellation))
                history[rows.Key]
                    .AddRange(
                        rows.Where(row => IsReached(row) && row.Stories.Contains(letter, StringComparison.Ordinal))
                            .Select(row => new Message(row.Time, isCorrection, other.Newsletter))
                    );
        }
        return
        [
            .. candidates.Select(candidate => Address(candidate, history[candidate.Id])).OfType<SendingCandidate>(),
        ];
    }

    // A note is told once. A withdrawal is told again to a reader who has got the story again since.
    private SendingCandidate? Address(SendingCandidate candidate, List<Message> history)
    {
        var told = history.Where(message => message.IsCorrection).Max(message => (DateTimeOffset?)message.Time);
        if (
            told is not null
            && sending.GetFingerprint() != CorrectionKey.GetFingerprint(CorrectionKey.Withdrawn, sending.IsPush)
        )
            return null;
        var carrier = history
            .Where(message => !message.IsCorrection && !(message.Time <= told))
            .MaxBy(message => candidate.Reader?.Gets(message.Newsletter) == true);
        return carrier is null ? null : candidate with { Newsletter = carrier.Newsletter };
    }

    private bool IsReached(Recipient row) => Recipient.Reached.Contains(row.State) || (isSaving && row.IsSaved == true);

    private async Task<ILookup<string, Recipient>> FindRowsAsync(
        Sending source,
        List<SendingCandidate> candidates,
        CancellationToken cancellation
    )
    {
        var wanted = candidates
            .SelectMany(
                candidate => candidate.ListRecipientIds(source),
                (candidate, rowId) => (candidate.Id, RowId: rowId)
            )
            .ToList();
        var rows = await store.FindRecipientsAsync(wanted.Select(pair => pair.RowId), cancellation);
        return wanted
            .Join(rows, pair => pair.RowId, row => row.Id, (pair, row) => (pair.Id, Row: row))
            .ToLookup(found => found.Id, found => found.Row);
    }

    private sealed record Message(DateTimeOffset Time, bool IsCorrection, string? Newsletter);
}
