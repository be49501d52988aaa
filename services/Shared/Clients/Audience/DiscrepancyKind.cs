using System.Text.Json.Serialization;

namespace Broadsheet.Clients.Audience;

/// <summary>The ways in which payments and access can disagree, the most urgent first.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<DiscrepancyKind>))]
public enum DiscrepancyKind
{
    PayingTwice,

    /// <summary>A member pays for a product that no tier names.</summary>
    UnlistedProduct,

    /// <summary>A customer with the member's address pays for another account.</summary>
    OtherAccount,

    Disputed,
    Overdue,
    Paused,

    /// <summary>A subscription was cancelled with paid time left.</summary>
    EndedEarly,

    /// <summary>An import says that the member pays, and Stripe has no such subscription.</summary>
    NoSubscription,

    UnknownCustomer,

    /// <summary>A subscription to this site belongs to no member.</summary>
    NoMember,

    RemovedTier,

    /// <summary>Stripe reports a state that is new. This kind is never stored, since 0.5 could not read it.</summary>
    UnknownState,

    /// <summary>A member has cancelled, and Stripe has yet to accept it. This kind is never stored either.</summary>
    CancellationPending,

    /// <summary>A member's cancellation reached Stripe after a renewal. This kind is never stored either.</summary>
    CancellationLate,
}
