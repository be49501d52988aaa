using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Sendings;

/// <summary>Keeps sendings within the provider's limits for a minute and a day, also across restarts.</summary>
internal sealed class MailAllowance(
    DocumentCollection<MailUsage> usage,
    Mailer mailer,
    IOptions<AudienceOptions> options,
    TimeProvider time
) : IDisposable
{
    // The connections of a sending would otherwise compete for one record.
    private readonly SemaphoreSlim gate = new(1);

    private bool IsLimited => options.Value is not { MailsPerMinute: 0, MailsPerDay: 0 };

    /// <summary>Counts a mail of a sending. If there is no room, it returns the time at which to ask again.</summary>
    public async Task<DateTimeOffset?> TakeAsync()
    {
        DateTimeOffset? wait = null;
        await ChangeAsync(known =>
        {
            wait = known.FindWait(
                GetShare(options.Value.MailsPerMinute),
                GetShare(options.Value.MailsPerDay),
                time.Now()
            );
            return wait is null ? known.Add(time.Now()) : known;
        });
        return wait;
    }

    public Task RefundAsync() => ChangeAsync(known => known.Refund());

    /// <summary>Counts a single mail, which never waits.</summary>
    public async Task CountAsync(MailResult result)
    {
        if (result.MayHaveLeft() && !mailer.HasBulkRelay)
            await ChangeAsync(known => known.Add(time.Now()));
    }

    public void Dispose() => gate.Dispose();

    private int GetShare(int limit) =>
        limit == 0 || mailer.HasBulkRelay
            ? limit
            : (int)Math.Max(limit * (100L - options.Value.ReservedPercent) / 100, 1);

    private async Task ChangeAsync(Func<MailUsage, MailUsage> change)
    {
        if (!IsLimited)
            return;
        await gate.WaitAsync();
        try
        {
            await usage.UpsertAsync(MailUsage.None.Id, known => change(known ?? MailUsage.None), default);
        }
        finally
        {
            gate.Release();
        }
    }
}
