using Broadsheet.Audience.Push;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>Orders corrections. A repeated order is a new sending, to those who still lack the message.</summary>
internal sealed class CorrectionDesk(
    DocumentCollection<Sending> sendings,
    SendingStore store,
    MailChannel mailChannel,
    PushChannel pushChannel,
    MailDispatcher mail,
    PushDispatcher push,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int PageSize = 500;

    // The newsroom waits for the response. Beyond this, the sending itself finds out whether anybody is left.
    private const int MaxPages = 40;

    public async Task<Result<List<SendingReport>>> CorrectAsync(CorrectionOrder order)
    {
        var sources = (await store.ListWithStoryAsync(order.ArticleId, default)).FindAll(source => !source.IsPurged);
        if (sources is [])
            return new Problem(
                $"Nobody has got this article in the last {Recipient.Lifetime.Days} days.",
                StatusCodes.Status409Conflict
            ).WithCode("sending.nobody", ("count", Recipient.Lifetime.Days));
        var reports = new List<SendingReport>();
        foreach (var channel in sources.GroupBy(source => source.IsPush))
            if (await OrderAsync(order, channel.Key, channel.Min(source => source.Due)) is { } ordered)
                reports.Add(await store.ReportAsync(ordered));
        mail.Wake();
        push.Wake();
        return reports is []
            ? new Problem("This correction has been sent already.", StatusCodes.Status409Conflict).WithCode(
                "sending.twice"
            )
            : reports;
    }

    private async Task<Sending?> OrderAsync(CorrectionOrder order, bool isPush, DateTimeOffset firstSent)
    {
        var fingerprint = CorrectionKey.GetFingerprint(order.Key, isPush);
        var earlier = (await store.ListAboutAsync(order.ArticleId, default))
            .Where(sending => sending.GetFingerprint() == fingerprint)
            .ToList();
        var round = earlier is [] ? "" : $"{earlier.Count + 1}-";
        var correction = new Sending
        {
            Id = $"correction-{order.ArticleId}-{round}{fingerprint}",
            Kind = MessageKind.Correction,
            IsPush = isPush,
            Language = site.Value.GetEditionLanguage(order.Language),
            Articles = order.ArticleId,
            FirstSent = firstSent,
            NoteTime = order.NoteTime,
        }.Activate(time.Now());
        if (earlier is not [] && !await IsAnybodyLeftAsync(correction))
            return null;
        // It starts over, because more readers may have got the story since it began.
        if (earlier.Find(sending => sending.IsOpen()) is { } open)
            return await sendings.ChangeAsync(
                open.Id,
                known => known.Activate(time.Now()) with { Cursor = "", IsListed = false },
                default
            );
        return await sendings.UpsertAsync(correction.Id, known => known ?? correction, default);
    }

    private async Task<bool> IsAnybodyLeftAsync(Sending correction)
    {
        IChannel channel = correction.IsPush ? pushChannel : mailChannel;
        var selector = new RecipientSelector(correction, store, channel.IsSaving);
        for (var number = 0; number < MaxPages; number++)
        {
            var page = await channel.ListAsync(correction, PageSize, default);
            if (page.Last is null)
                return false;
            if (await selector.SelectAsync(page.Candidates, isRetry: false, default) is not [])
                break;
            correction = correction with { Cursor = page.Last };
        }
        return true;
    }
}
