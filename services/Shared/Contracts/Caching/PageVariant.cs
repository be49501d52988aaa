namespace Broadsheet.Contracts;

/// <summary>The forms of a restricted article's page.</summary>
public enum PageVariant
{
    /// <summary>The teaser, with the offer to become a member.</summary>
    Teaser,

    /// <summary>The whole article.</summary>
    Whole,

    /// <summary>The teaser, with the notice that access cannot be checked. It is never cached.</summary>
    Outage,

    /// <summary>The teaser for readers who are signed in, but lack the tier.</summary>
    SignedIn,

    /// <summary>The whole article for somebody with a gift link, who cannot give it on.</summary>
    Gift,

    /// <summary>The teaser, with the notice that the gift link has ended.</summary>
    EndedGift,
}
