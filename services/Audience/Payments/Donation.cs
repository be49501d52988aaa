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
    public static readonly DocumentField<Donation, DateTimeOffset> ByTime = new(donation => donation.Time);
    public static readonly DocumentField<Donation, string?> ByUnknownState = new(donation => donation.UnknownState);

    public static readonly DocumentSchema<Donation> Schema = new("donations")
    {
        AddedIndexes =
        [
            [ByTime],
        ],
        Holds = HeldData.None,
        IsPermanent = true,
        Merge = (known, restored) => restored.Kept.Amount < known.Kept.Amount ? restored : known,
    };

    /// <summary>The state of its dispute, if this release does not know it.</summary>
    public string? UnknownState { get; init; }

    /// <summary>Whether it was made in Stripe's test mode. Release 0.5 did not record that.</summary>
    public bool IsTest { get; init; }
}
