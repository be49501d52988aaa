using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Payments;

/// <summary>A one-off donation that has been paid. Only Stripe knows the donor.</summary>
/// <param name="Id">Id of the payment at Stripe.</param>
/// <param name="Kept">Its amount less refunds; nothing while a dispute is open or lost.</param>
/// <param name="Time">Time at which it was made.</param>
internal sealed record Donation(string Id, Money Kept, DateTimeOffset Time) : ExtensibleRecord, IDocument
{
    public static readonly DocumentSchema<Donation> Schema = new("donations")
    {
        Holds = HeldData.None,
        IsPermanent = true,
        Merge = (known, restored) => restored.Kept.Amount < known.Kept.Amount ? restored : known,
    };
}
