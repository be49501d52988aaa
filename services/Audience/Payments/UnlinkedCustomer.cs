using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Payments;

/// <summary>A customer who pays this site and belongs to no member. The reconciliation finds them again.</summary>
/// <param name="Id">Id of the customer at Stripe.</param>
/// <param name="ReaderId">The hash of its address; null if Stripe has none.</param>
/// <param name="Subscriptions">Its running subscriptions to this site.</param>
/// <param name="Seen">Time at which it was read.</param>
internal sealed record UnlinkedCustomer(
    string Id,
    string? ReaderId,
    IReadOnlyList<PaidSubscription> Subscriptions,
    DateTimeOffset Seen
) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<UnlinkedCustomer, string?> ByReaderId = new(customer => customer.ReaderId);

    public static readonly DocumentSchema<UnlinkedCustomer> Schema = new("unlinkedCustomers", [ByReaderId])
    {
        Holds = HeldData.Person,
        People =
        [
            new(
                PersonKind.Reader,
                person => new(ByReaderId.Is(person.Id)),
                customer => customer.Seen,
                customer => new { customer.Id, customer.Subscriptions }
            ),
        ],
        IsBackedUp = false,
    };
}
