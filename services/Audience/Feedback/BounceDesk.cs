using Broadsheet.Audience.Account;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Feedback;

/// <summary>Counts unreadable reports, and finds the readers whom release 0.5 blamed unfairly.</summary>
internal sealed class BounceDesk(
    DocumentCollection<Reader> readers,
    DocumentCollection<LimitCount> counts,
    SendingStore sendings,
    TimeProvider time
)
{
    private const string UnreadId = "unread reports";
    private const int BatchSize = 250;
    private static readonly TimeSpan UnreadPeriod = TimeSpan.FromDays(30);

    public async Task<BounceOverview> ReadAsync()
    {
        var unread = await counts.FindAsync(UnreadId, default);
        return new((await ListDoubtfulAsync()).Count, unread?.Count ?? 0, unread?.Expires - UnreadPeriod);
    }

    public Task CountUnreadAsync() =>
        counts.UpsertAsync(
            UnreadId,
            known =>
                known is null ? new(UnreadId, 1, time.Now() + UnreadPeriod) : known with { Count = known.Count + 1 },
            default
        );

    /// <summary>Gives the doubtful readers their newsletters back. A dead address will bounce again.</summary>
    public async Task RestoreAsync()
    {
        foreach (var ids in (await ListDoubtfulAsync()).Chunk(BatchSize))
            await Task.WhenAll(
                ids.Select(id => readers.ChangeAsync(id, known => known.UndoBounce(time.Now()), default))
            );
    }

    // The reply is on record for 30 days. The failures before a third one are kept for good.
    private static bool IsDoubtful(Reader reader, string reply)
    {
        var cause = BounceReply.FindCause(reply);
        if (reader.Failures.Count >= BounceRules.MaxFailures - 1)
            return cause < BounceCause.UnknownByWords;
        return cause is BounceCause.Other or BounceCause.Doubtful
            || (cause == BounceCause.Unexplained && BounceReply.HasCode(reply));
    }

    private static string GetRecipientId(Reader reader) => Recipient.CreateId(reader.SuppressedIn!, reader.Id);

    private async Task<List<string>> ListDoubtfulAsync()
    {
        DocumentQuery<Reader> earlier = new(Reader.BySuppressedIn.GreaterThan(""), Reader.BySuppressedFor.Is(null))
        {
            OrderBy = Reader.BySuppressedIn,
        };
        var found = await readers.ListAsync(earlier, default);
        var ids = new List<string>();
        foreach (var some in found.Where(reader => reader.Suppression == Suppression.Bounce).Chunk(BatchSize))
        {
            var rows = await sendings.FindRecipientsAsync(some.Select(GetRecipientId), default);
            var replies = rows.ToDictionary(row => row.GetReaderId(), row => row.Reply ?? "");
            ids.AddRange(
                some.Where(one => IsDoubtful(one, replies.GetValueOrDefault(one.Id, ""))).Select(one => one.Id)
            );
        }
        return ids;
    }
}
