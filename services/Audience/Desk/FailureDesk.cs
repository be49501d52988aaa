using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Desk;

/// <summary>Lists the mails of a sending that have not arrived, and queues them again.</summary>
internal sealed class FailureDesk(
    DocumentCollection<Recipient> recipients,
    DocumentCollection<Reader> readers,
    SendingStore store,
    BounceRecorder bounces,
    TimeProvider time
)
{
    private const int BatchSize = 250;

    public async Task<Result<SendingResults>> ReadAsync(string id, string? after, int limit = AudienceClient.PageSize)
    {
        if (await store.FindAsync(id, default) is not { } sending)
            return new Problem("There is no such sending.", StatusCodes.Status404NotFound);
        RecipientState[] failed = [RecipientState.Waiting, RecipientState.Refused, RecipientState.Unknown];
        var rows = await ListAsync(
            id,
            sending.IsOpen() ? failed : [.. failed, RecipientState.Claimed],
            after ?? "",
            limit
        );
        var failures = rows.ConvertAll(found => new FailedMail(
            found.Reader?.Email,
            Describe(found.Row),
            found.Row.Reply,
            found.Reader?.Suppression
        ));
        var next = rows.Count == limit ? rows[^1].Row.GetReaderId() : null;
        return new SendingResults(
            await store.ReportAsync(sending),
            await bounces.CountSuppressedAsync(id),
            failures,
            next
        );
    }

    /// <summary>Makes the mails that an action is about due now, and returns their number.</summary>
    public async Task<int> RequeueAsync(string id, SendingAction action)
    {
        RecipientState[] states = action switch
        {
            SendingAction.Resume => [RecipientState.Waiting],
            SendingAction.RetryRefused => [RecipientState.Refused, RecipientState.Waiting],
            SendingAction.RepeatUnknown => [RecipientState.Claimed, RecipientState.Unknown],
            _ => [],
        };
        var count = 0;
        var page = await ListAsync(id, states, "", BatchSize);
        while (page.Count > 0)
        {
            var rows = page.Where(found => found.Reader?.Suppression is null && found.Row.IsSaved is null)
                .Select(found => found.Row)
                .ToList();
            await Task.WhenAll(
                rows.Select(row =>
                    recipients.ChangeAsync(row.Id, known => known == row ? Requeue(known) : known, default)
                )
            );
            count += rows.Count;
            page = await ListAsync(id, states, page[^1].Row.GetReaderId(), BatchSize);
        }
        return count;

        // If the relay refuses a refused mail in the same words, that is final at once.
        Recipient Requeue(Recipient row) =>
            row with
            {
                State = RecipientState.Waiting,
                Time = time.Now(),
                IsSingledOut = row.State == RecipientState.Refused ? true : row.IsSingledOut,
                IsResent = row.State == RecipientState.Refused ? true : row.IsResent,
                Deferrals = Math.Max(row.Deferrals, 1),
            };
    }

    private static string Describe(Recipient row) =>
        row.State switch
        {
            RecipientState.Waiting => "waiting",
            RecipientState.Refused => row.IsSaved == true ? "saved" : "refused",
            _ => "unknown",
        };

    private async Task<List<(Recipient Row, Reader? Reader)>> ListAsync(
        string id,
        RecipientState[] states,
        string after,
        int limit
    )
    {
        var query = Recipient.Select(
            id,
            Recipient.ByState.In(states),
            Recipient.BySkipReason.Is(null),
            Recipient.ById.GreaterThan(Recipient.CreateId(id, after))
        );
        var rows = await recipients.ListAsync(query with { Limit = limit }, default);
        var found = await readers.ListAsync(new(Reader.ById.In(rows.Select(row => row.GetReaderId()))), default);
        var byId = found.ToDictionary(reader => reader.Id);
        return [.. rows.Select(row => (row, byId.GetValueOrDefault(row.GetReaderId())))];
    }
}
