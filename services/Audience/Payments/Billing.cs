using Broadsheet.Audience.Members;
using Broadsheet.Audience.Sendings;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Payments;

/// <summary>
/// Keeps a member in step with Stripe. All work holds the member's lease, so an older response never replaces a newer
/// one, and two tabs make one customer and one subscription.
/// </summary>
internal sealed class Billing(
    DocumentCollection<Member> records,
    DocumentCollection<Marker> markers,
    MemberStore members,
    StripeApi stripe,
    RestoreHold hold,
    TimeProvider time,
    ILogger<Billing> logger
)
{
    private static readonly TimeSpan LeasePause = TimeSpan.FromMilliseconds(100);

    private static readonly LeaseTerms<Member> Terms = new(
        TimeSpan.FromSeconds(15),
        member => (member.LeaseHolder, member.LeaseEnd),
        (member, holder, end) => member with { LeaseHolder = holder, LeaseEnd = end }
    )
    {
        IsWanted = member => member.ReaderId is not null,
    };

    public static Problem Subscribed { get; } =
        new("The member has a subscription already.", StatusCodes.Status409Conflict);

    public Task<Result<Member>> SyncAsync(string memberId, CancellationToken stopping) =>
        RunAsync<Member>(
            memberId,
            async lease =>
            {
                await FetchAsync(lease);
                await SendAddressAsync(lease);
                return lease.Record;
            },
            stopping
        );

    /// <summary>Returns the URL of a checkout for a subscription, or <see cref="Subscribed"/>.</summary>
    public Task<Result<string>> SubscribeAsync(string memberId, string email, CheckoutOrder order) =>
        RunAsync<string>(
            memberId,
            async lease =>
            {
                if (lease.Record.CustomerId is null && await IsRecoveringAsync(lease.Token))
                    return new Problem("The site is on hold after a restore.", StatusCodes.Status503ServiceUnavailable);
                await CloseCheckoutsAsync(lease);
                if (lease.Record.Subscriptions.Any(paid => Overlaps(paid, order)))
                    return Subscribed;
                if (lease.Record.CustomerId is not { } id || await stripe.FindCustomerAsync(id, lease.Token) is null)
                {
                    id = await stripe.CreateCustomerAsync($"{memberId} {lease.Record.CustomerId}", email, lease.Token);
                    await lease.ChangeAsync(known =>
                        known with
                        {
                            CustomerId = id,
                            IsUnknownAtStripe = false,
                            Changed = time.Now(),
                        }
                    );
                }
                return await stripe.CreateCheckoutAsync(order, id, lease.Token);
            },
            default
        );

    /// <summary>Cancels at Stripe, then empties the account. After a problem the account is still there.</summary>
    public async Task<Problem?> CloseAsync(Member member)
    {
        var empty = new Member { Id = member.Id, Changed = time.Now() };
        var stored = await records.ChangeAsync(
            member.Id,
            known =>
                known.CustomerId is null || (!stripe.IsConfigured && !known.Subscriptions.Any(IsRunning))
                    ? empty
                    : known,
            default
        );
        if (stored?.ReaderId is null)
            return null;
        var closed = await RunAsync<Member>(
            member.Id,
            async lease =>
            {
                await CloseCheckoutsAsync(lease);
                if (lease.Record is { IsUnknownAtStripe: true, Subscriptions: [_, ..] })
                    return new Problem(
                        "Stripe does not know this customer, so nothing can be cancelled. Check Stripe__SecretKey.",
                        StatusCodes.Status409Conflict
                    );
                foreach (var paid in lease.Record.Subscriptions)
                    await stripe.CancelAsync(paid.Id, lease.Token);
                await records.SetAsync(empty, CancellationToken.None);
                return empty;
            },
            default
        );
        return closed.Problem;
    }

    // A member who has cancelled may take another tier, or donate another amount, at once.
    private static bool Overlaps(PaidSubscription paid, CheckoutOrder order) =>
        order.Tier is null
            ? paid is { Tier: null, CancelAt: null }
            : paid.Tier == order.Tier || paid is { Tier: not null, CancelAt: null };

    private bool IsRunning(PaidSubscription paid) => paid.GetEnd() > time.Now();

    // Until then the site does not know who has subscribed since the backup, and would charge them twice.
    private async Task<bool> IsRecoveringAsync(CancellationToken cancellation) =>
        await hold.IsOnAsync(cancellation) || await markers.FindAsync(Reconciler.RecoveryId, cancellation) is not null;

    // In this order, no subscription can begin after the fetch.
    private async Task CloseCheckoutsAsync(RecordLease<Member> lease)
    {
        if (lease.Record.CustomerId is { } id)
            await stripe.ExpireCheckoutsAsync(id, lease.Token);
        await FetchAsync(lease);
    }

    private async Task FetchAsync(RecordLease<Member> lease)
    {
        if (lease.Record.CustomerId is not { } id)
            return;
        var found = await stripe.ListSubscriptionsAsync(id, lease.Token);
        // A wrong key must not end the time that members have paid for. Changed stays, because a mere copy of Stripe's
        // state must not outweigh a backup's newer grants.
        await lease.ChangeAsync(known =>
            known with
            {
                Subscriptions = found ?? [.. known.Subscriptions.Where(IsRunning)],
                IsUnknownAtStripe = found is null,
            }
        );
    }

    private async Task SendAddressAsync(RecordLease<Member> lease)
    {
        if (
            lease.Record is not { HasNewAddress: true, IsUnknownAtStripe: false, CustomerId: { } id }
            || await hold.IsOnAsync(lease.Token)
            || await members.FindReaderAsync(lease.Record) is not { } reader
        )
            return;
        await stripe.ChangeAddressAsync(id, reader.Email!, lease.Token);
        await lease.ChangeAsync(known => known with { HasNewAddress = known.ReaderId != reader.Id });
    }

    private Task<Result<T>> RunAsync<T>(
        string memberId,
        Func<RecordLease<Member>, Task<Result<T>>> work,
        CancellationToken stopping
    )
        where T : class =>
        stripe.TryAsync<T>(
            async limit =>
            {
                while (true)
                {
                    await using var lease = await records.TryLeaseAsync(memberId, Terms, time, logger, limit);
                    if (lease is not null)
                        return lease.Record.ReaderId is null
                            ? new Problem("The member is erased.", StatusCodes.Status404NotFound)
                            : await work(lease);
                    await Task.Delay(LeasePause, time, limit);
                }
            },
            stopping
        );
}
