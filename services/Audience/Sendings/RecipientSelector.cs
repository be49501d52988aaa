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
            if (other.IsPush != sending.IsPush)
                continue;
            var letter = other.Kind == MessageKind.Correction ? "" : other.ToLetters([articleId]);
            foreach (var rows in await FindRowsAsync(other, candidates, cancellation))
                history[rows.Key]
                    .AddRange(
                        rows.Where(row => IsReached(row) && row.Stories.Contains(letter, StringComparison.Ordinal))
                            .Select(row => new Message(row.Time, other))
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
        var told = history
            .Where(message => message.Sending.GetFingerprint() == sending.GetFingerprint())
            .Max(message => (DateTimeOffset?)message.Time);
        if (
            told is not null
            && sending.GetFingerprint() != CorrectionKey.GetFingerprint(CorrectionKey.Withdrawn, sending.IsPush)
        )
            return null;
        var carriers = history.FindAll(message => message.Sending.Kind != MessageKind.Correction);
        var carrier = carriers
            .Where(message => !(message.Time <= told))
            .MaxBy(message => candidate.Reader?.Gets(message.Sending.Newsletter) == true);
        if (carrier is null)
            return null;
        // The times of sendings, and not those of their mails, so that many readers share one rendered message.
        var since = history.Max(message => message.Sending.NoteTime) ?? carriers.Min(message => message.Sending.Due);
        return candidate with { Newsletter = carrier.Sending.Newsletter, NotesSince = since };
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

    private sealed record Message(DateTimeOffset Time, Sending Sending);
}
