using System.Net;
using System.Net.Sockets;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>
/// Keeps bots from mailing strangers, guessing codes and testing cards. The counters hold in all processes.
/// </summary>
internal sealed class SignUpLimits(
    DocumentCollection<LimitCount> counts,
    IOptions<AudienceOptions> options,
    TimeProvider time
)
{
    private const int MailsPerDay = 3;
    private const int CodesPerHour = 4;
    private const int CodesPerDay = 10;
    private const int StripeVisitsPerHour = 30;
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    /// <summary>Counts a request of a client. Localhost is a proxy that does not name its clients.</summary>
    public async Task<bool> AllowsClientAsync(string purpose, IPAddress? address, int? most = null)
    {
        var client = address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address;
        if (client is null || IPAddress.IsLoopback(client))
            return true;
        // One client usually has a whole IPv6 /64.
        var network =
            client.AddressFamily == AddressFamily.InterNetworkV6
                ? Convert.ToHexString(client.GetAddressBytes(), 0, 8)
                : client.ToString();
        return await TryCountAsync($"{purpose} {network}", most ?? options.Value.SignUpsPerClient, Hour);
    }

    public Task<bool> AllowsAddressAsync(string email) =>
        TryCountAsync("minute " + email.ToLowerInvariant(), 1, TimeSpan.FromMinutes(1));

    /// <summary>Counts a mail to a mailbox. Addresses that differ after a plus sign share one.</summary>
    public Task<bool> AllowsMailboxAsync(string email) =>
        TryCountAsync("day " + GetMailbox(email), MailsPerDay, TimeSpan.FromDays(1));

    public Task<bool> AllowsSiteAsync() => TryCountAsync("site", options.Value.SignUpsPerHour, Hour);

    /// <summary>Counts a code, or returns the limit that it meets. Decoys have counters of their own.</summary>
    public async Task<AccountNotice?> CountCodeAsync(string email, IPAddress? client, bool isDecoy)
    {
        if (!await AllowsClientAsync("code", client))
            return AccountNotice.TooMany;
        var limits = ListCodeLimits(isDecoy ? "decoy" : "code", email);
        foreach (var limit in limits)
        {
            if (await TryCountAsync(limit.Name, limit.Most, limit.Window))
                continue;
            await RefundAsync(limits.TakeWhile(counted => counted != limit));
            return limit.Window > Hour ? AccountNotice.TooManyToday : AccountNotice.TooMany;
        }
        return null;
    }

    /// <summary>Takes back the count of a code that has certainly not left. The client's own limit stays.</summary>
    public Task RefundCodeAsync(string email) => RefundAsync(ListCodeLimits("code", email));

    public async Task<bool> AllowsCheckoutAsync(IPAddress? client) =>
        await AllowsClientAsync("checkout", client, options.Value.CheckoutsPerClient)
        && await TryCountAsync("checkout site", options.Value.CheckoutsPerHour, Hour);

    /// <summary>Keeps one member from using up the requests that Stripe allows the site.</summary>
    public Task<bool> AllowsStripeVisitAsync(string memberId) =>
        TryCountAsync("stripe " + memberId, StripeVisitsPerHour, Hour);

    /// <summary>The address without its part after a plus sign.</summary>
    public static string GetMailbox(string email) =>
        $"{email.Split('@', '+')[0]}@{email.Split('@')[1]}".ToLowerInvariant();

    /// <summary>Counts an act under a name, unless its window already has that many.</summary>
    public async Task<bool> TryCountAsync(string name, int most, TimeSpan window)
    {
        var (id, now, isAllowed) = (Secrets.Hash(name), time.Now(), false);
        await counts.UpsertAsync(
            id,
            known =>
            {
                var current = StoredTimes.IsLeased(known?.Expires, window, now) ? known! : new(id, 0, now + window);
                isAllowed = current.Count < most;
                return isAllowed ? current with { Count = current.Count + 1 } : known;
            },
            CancellationToken.None
        );
        return isAllowed;
    }

    private CodeLimit[] ListCodeLimits(string kind, string email) =>
        [
            new($"{kind} day {GetMailbox(email)}", CodesPerDay, TimeSpan.FromDays(1)),
            new($"{kind} hour {GetMailbox(email)}", CodesPerHour, Hour),
            new($"{kind} site", options.Value.SignUpsPerHour, Hour),
        ];

    private async Task RefundAsync(IEnumerable<CodeLimit> limits)
    {
        foreach (var limit in limits)
            await counts.ChangeAsync(
                Secrets.Hash(limit.Name),
                known => known with { Count = Math.Max(known.Count - 1, 0) },
                default
            );
    }

    private sealed record CodeLimit(string Name, int Most, TimeSpan Window);
}
