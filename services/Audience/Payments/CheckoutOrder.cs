using Broadsheet.Site.Legal;
using Broadsheet.Site.Members;

namespace Broadsheet.Audience.Payments;

/// <summary>The thing that a reader is about to pay for.</summary>
/// <param name="Name">Its name on Stripe's page and receipts.</param>
/// <param name="Plan">The plan; null for a donation.</param>
/// <param name="Price">The price of one period.</param>
/// <param name="Interval"><c>month</c> or <c>year</c>; null for a single payment.</param>
/// <param name="SuccessPath">The page to return to after paying.</param>
/// <param name="CancelPath">The page to return to otherwise.</param>
internal sealed record CheckoutOrder(
    string Name,
    MemberPlan? Plan,
    Money Price,
    string? Interval,
    string SuccessPath,
    string CancelPath
)
{
    /// <summary>Whether the reader has been asked about a tier or subscription that is there already.</summary>
    public bool IsConfirmed { get; init; }

    /// <summary>The links to the legal pages in Markdown, for Stripe's page; null for none.</summary>
    public string? SmallPrint { get; init; }

    /// <summary>The reader's consent to the terms; null if the site asks for none.</summary>
    public TermsConsent? Consent { get; init; }

    /// <summary>Language of the edition in which the reader orders.</summary>
    public string? Language { get; init; }
}
