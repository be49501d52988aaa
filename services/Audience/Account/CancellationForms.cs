using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Contracts;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Account;

/// <summary>
/// The public page for cancelling. The sign-in's mailed code proves the address, and until then everybody gets the
/// same pages.
/// </summary>
internal sealed class CancellationForms(
    Visitor visitor,
    Billing billing,
    MemberStore members,
    StripeSync sync,
    CancellationMailer mailer,
    SignUpLimits limits,
    TimeProvider time
)
{
    private static readonly Problem NotCancellable = new(
        "The subscription cannot be cancelled here.",
        StatusCodes.Status422UnprocessableEntity
    );

    public async Task<IResult> ShowAsync()
    {
        if (visitor.Member is not { } member)
            return visitor.AskToSignIn(AccountPaths.CancelErrand);
        var isUnmatched = MemberAudit.HasUnmatchedPayment(member, time.Now());
        return await visitor.ShowAsync(AccountStep.Cancel, isUnmatched ? AccountNotice.Unmatched : null);
    }

    /// <summary>Cancels one of the visitor's subscriptions. Repeating it only sends the confirmation again.</summary>
    public async Task<IResult> CancelAsync(string? subscriptionId)
    {
        if (visitor.Member is not { } member)
            return visitor.AskToSignIn(AccountPaths.CancelErrand);
        var paid = member.Subscriptions.FirstOrDefault(own => own.Id == subscriptionId);
        if (paid is null)
            return visitor.Redirect(AccountPaths.Cancel);
        if (!await limits.AllowsStripeVisitAsync(member.Id))
            return await visitor.ShowAsync(AccountStep.Cancel, AccountNotice.TooMany);

        var cancellation = await EndOrQueueAsync(member.Id, CreateRequest(member, paid));
        await visitor.ReloadAsync();
        if (cancellation is null)
            return await visitor.ShowAsync(AccountStep.Cancel, AccountNotice.CannotCancel);

        var isSent = await mailer.TrySendAsync(visitor.Reader!.Email!, visitor.Visit.Language, cancellation);
        var view = visitor.CreateView(
            AccountStep.Cancel,
            isSent ? AccountNotice.Cancelled : AccountNotice.CancelledUnsent
        );
        return await visitor.ShowAsync(view with { Cancellation = cancellation });
    }

    // A repetition keeps the time of the first request.
    private Cancellation CreateRequest(Member member, PaidSubscription paid)
    {
        var request = member.Cancellations.LastOrDefault(known =>
            known.SubscriptionId == paid.Id && (known.IsPending || known.End == paid.CancelAt)
        );
        request ??= new(paid.Id, paid.Tier, time.Now(), paid.PeriodEnd);
        return request with { Customer = paid.Customer ?? member.CustomerId! };
    }

    private async Task<Cancellation?> EndOrQueueAsync(string memberId, Cancellation request)
    {
        var outcome = await billing.RunAsync<Cancellation>(
            memberId,
            async lease =>
            {
                if (await billing.EndAsync(lease, request) is not { } done)
                    return NotCancellable;
                request = done;
                await billing.FetchAsync(lease);
                return done;
            },
            default
        );
        if (outcome.Ok)
            return outcome.Value;
        // One that the site has already confirmed stays, and waits for the staff.
        if (outcome.Problem == NotCancellable && !request.IsPending)
            return null;

        var pending = request with { IsPending = true };
        if (await members.ChangeAsync(memberId, known => known.RecordCancellation(pending)) is null)
            return null;
        await sync.QueueAsync(pending.Customer);
        return pending;
    }
}
