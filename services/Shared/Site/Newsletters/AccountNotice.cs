using Broadsheet.Site.Languages;

namespace Broadsheet.Site.Newsletters;

/// <summary>The outcomes that readers are told. Each has the name of its key in <see cref="ReaderText"/>.</summary>
public enum AccountNotice
{
    CheckMail,
    BadEmail,
    TooMany,
    LinkExpired,
    ChoicesSaved,
    Unsubscribed,
    DataErased,
    MissingText,
    TryLater,
    Subscribed,
    BadAddress,
    BadCode,
    AddressTaken,
    BadAmount,
    GiftLimit,
    PaymentThanks,
    SignInFirst,
    TooManyToday,
    AmountUnclear,
    NotIncluded,
    WrongTier,
    TierHeld,
    PlanHeld,
    CannotChange,
    OtherCurrency,
    Unmatched,
    NoPayments,
    NoticeGone,
    EndsEarlier,
    NoMail,
    ConsentNeeded,
    Cancelled,
    CancelledUnsent,
    CannotCancel,
    TermsMissing,
}
