using System.Net;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Legal;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Payments;

/// <summary>
/// Keeps a member in step with Stripe. All work holds the member's lease, so an older response never replaces a newer
/// one, and two tabs make one customer and one subscription.
/// </summary>
internal sealed partial class Billing(
    DocumentCollection<Member> records,
    DocumentCollection<Marker> markers,
    MemberStore members,
    StripeApi stripe,
    StripeLedger ledger,
    StripePages pages,
    CustomerMatcher matcher,
    IOptions<SiteOptions> site,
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

    public static Problem Unmatched { get; } =
        new Problem(
            "The member may have a subscription that would go on. Decide on it under Members, Needs attention.",
            StatusCodes.Status409Conflict
        ).WithCode("member.subscription");

    public Task<Result<Member>> SyncAsync(string memberId, CancellationToken stopping) =>
        RunAsync<Member>(
            memberId,
            async lease =>
            {
                var before = lease.Record.FindMembership(time.Now());
                await FetchAsync(lease);
                if (await hold.IsOnAsync(lease.Token))
                    return lease.Record;
                await EndPendingAsync(lease);
                // The membership may have come from an import while the reader was at the checkout.
                if (before is null && lease.Record.FindMembership(time.Now()) is not null)
                    foreach (var id in lease.Record.ListCustomers())
                        await pages.ExpireCheckoutsAsync(id, sparesDonations: true, lease.Token);
                await SendAddressAsync(lease);
                return lease.Record;
            },
            stopping
        );

    /// <summary>Cancels at Stripe, then empties the account. After a problem the account is still there.</summary>
    public async Task<Problem?> CloseAsync(Member member)
    {
        var empty = member.Erase(time.Now());
        var mayPayUnseen = stripe.IsConfigured && await MayPayUnseenAsync(member);
        var stored = await records.ChangeAsync(
            member.Id,
            known => mayPayUnseen || NeedsStripe(known) ? known : empty,
            default
        );
        if (stored?.ReaderId is null)
            return null;
        var closed = await RunAsync<Member>(
            member.Id,
            async lease =>
            {
                await matcher.AdoptAsync(lease);
                await CloseCheckoutsAsync(lease);
                if (FindObstacle(lease.Record) is { } obstacle)
                    return obstacle;
                foreach (var paid in lease.Record.Subscriptions)
                    await ledger.CancelAsync(paid.Customer!, paid.Id, lease.Token);
                await records.SetAsync(empty, CancellationToken.None);
                return empty;
            },
            default
        );
        return closed.Problem;
    }

    /// <summary>Whether the site does not know yet who has subscribed since its backup.</summary>
    public async Task<bool> IsRecoveringAsync(CancellationToken cancellation) =>
        await hold.IsOnAsync(cancellation) || await markers.FindAsync(Reconciler.RecoveryId, cancellation) is not null;

    /// <summary>Closes a member's checkouts and then reads the subscriptions, so that none can begin unseen.</summary>
    public async Task CloseCheckoutsAsync(RecordLease<Member> lease)
    {
        foreach (var id in lease.Record.ListCustomers())
            await pages.ExpireCheckoutsAsync(id, sparesDonations: false, lease.Token);
        await FetchAsync(lease);
    }

    public async Task FetchAsync(RecordLease<Member> lease)
    {
        var statements = new Dictionary<string, CustomerStatement>();
        foreach (var id in lease.Record.ListCustomers())
        {
            statements[id] = await ledger.ReadAsync(lease.Record, id, lease.Token);
            await matcher.ForgetAsync(id);
        }
        // An administrator may have given a customer to another member meanwhile.
        await lease.ChangeAsync(known =>
            CustomerStatement.Apply(
                known,
                [.. known.ListCustomers().Select(statements.GetValueOrDefault).OfType<CustomerStatement>()]
            )
        );
    }

    /// <summary>Carries out a member's cancellation and records it. Null if only a person can do that.</summary>
    public async Task<Cancellation?> EndAsync(RecordLease<Member> lease, Cancellation request)
    {
        DateTimeOffset? end;
        try
        {
            end = await ledger.StopRenewalAsync(request.Customer, request.SubscriptionId, lease.Token);
        }
        catch (Stripe.StripeException rejection) when (rejection.HttpStatusCode == HttpStatusCode.BadRequest)
        {
            Log.Rejected(logger, rejection.StripeError?.Code);
            return null;
        }
        if (end is null)
            return null;

        var done = request with
        {
            End = end.Value,
            IsPending = false,
            IsLate = request.IsLate || (request.IsPending && end > request.End),
        };
        await lease.ChangeAsync(known => known.RecordCancellation(done) with { Changed = time.Now() });
        return done;
    }

    /// <summary>Runs requests to Stripe under a member's lease.</summary>
    public Task<Result<T>> RunAsync<T>(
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

    private async Task EndPendingAsync(RecordLease<Member> lease)
    {
        foreach (var pending in lease.Record.Cancellations.Where(known => known.IsPending))
            if (await EndAsync(lease, pending) is not null)
                await FetchAsync(lease);
    }

    private bool NeedsStripe(Member member) =>
        member.CustomerId is not null
        && (stripe.IsConfigured || member.Subscriptions.Any(paid => paid.GetEnd() > time.Now()));

    // Otherwise the address of a free reader is none of Stripe's business.
    private async Task<bool> MayPayUnseenAsync(Member member) =>
        site.Value.Tiers.Exists(tier => tier.StripeProducts.Count > 0)
        || member.Findings.Count > 0
        || await matcher.ListRecordedAsync(member.ReaderId!) is not []
        || await IsRecoveringAsync(default);

    private Problem? FindObstacle(Member member)
    {
        if (
            member.Findings.Any(found =>
                found.Kind == DiscrepancyKind.UnknownCustomer && member.ListSubscriptions(found.Customer).Any()
            )
        )
            return new Problem(
                "Stripe does not know this customer, so nothing can be cancelled. Check Stripe__SecretKey.",
                StatusCodes.Status409Conflict
            ).WithCode("stripe.otherAccount");
        return MemberAudit.HasUnmatchedPayment(member, time.Now()) ? Unmatched : null;
    }

    private async Task SendAddressAsync(RecordLease<Member> lease)
    {
        if (!lease.Record.HasNewAddress || await members.FindReaderAsync(lease.Record) is not { } reader)
            return;
        var unknown = lease
            .Record.Findings.Where(found => found.Kind == DiscrepancyKind.UnknownCustomer)
            .Select(found => found.Customer);
        var customers = lease.Record.ListCustomers().Except(unknown).ToList();
        foreach (var id in customers)
            await stripe.ChangeAddressAsync(id, reader.Email!, lease.Token);
        await lease.ChangeAsync(known => known with { HasNewAddress = customers is [] || known.ReaderId != reader.Id });
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Stripe rejected a member's cancellation: {Code}")]
        public static partial void Rejected(ILogger logger, string? code);
    }
}
