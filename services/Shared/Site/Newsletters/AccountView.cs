using Broadsheet.Site.Legal;
using Broadsheet.Site.Members;

namespace Broadsheet.Site.Newsletters;

/// <summary>The content of one of Audience's pages. Rendering gives it the site's words and look.</summary>
/// <param name="Step">The page.</param>
/// <param name="Language">Language of the edition.</param>
/// <param name="Notice">The outcome of the last request.</param>
public sealed record AccountView(AccountStep Step, string Language, AccountNotice? Notice = null)
{
    /// <summary>Rendering's endpoint.</summary>
    public const string RenderPath = "/render/account";

    /// <summary>The secret of the link that opened the page.</summary>
    public string? Token { get; init; }

    public string? Email { get; init; }

    /// <summary>Ids of the chosen newsletters.</summary>
    public IReadOnlyList<string> Newsletters { get; init; } = [];

    /// <summary>Paths of the chosen sections.</summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    /// <summary>The site's public VAPID key; null if it offers no notifications.</summary>
    public string? PushKey { get; init; }

    public IReadOnlyList<PastIssue> Issues { get; init; } = [];

    /// <summary>Whether there are issues before the listed ones.</summary>
    public bool HasOlder { get; init; }

    /// <summary>The reader's errand, which the page's forms pass on.</summary>
    public AccountVisit? Visit { get; init; }

    /// <summary>Id of the request whose code the page asks for.</summary>
    public string? RequestId { get; init; }

    /// <summary>The account of the reader who is signed in.</summary>
    public MemberReport? Member { get; init; }

    public IReadOnlyList<ListedSession> Sessions { get; init; } = [];

    public IReadOnlyList<GiftLink> Gifts { get; init; } = [];

    /// <summary>Whether mail cannot reach readers, so that the page must not offer any.</summary>
    public bool LacksMail { get; init; }

    /// <summary>Whether the site is connected to Stripe.</summary>
    public bool TakesPayments { get; init; }

    /// <summary>Whether the reader has had a subscription, and so gets no trial.</summary>
    public bool HasSubscribed { get; init; }

    /// <summary>The subscription that another plan would change; null if that would be a new one.</summary>
    public PaidSubscription? Membership { get; init; }

    /// <summary>The cancellation that the reader has just made.</summary>
    public Cancellation? Cancellation { get; init; }

    /// <summary>The donation as the reader has typed it.</summary>
    public string? Amount { get; init; }

    public bool IsMonthly { get; init; }
}
