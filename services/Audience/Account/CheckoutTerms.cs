using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>Checks and records a reader's consent to the terms, and gives the checkout its legal links.</summary>
internal sealed class CheckoutTerms(
    Visitor visitor,
    MemberStore members,
    AccountPages pages,
    SiteRecords records,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    // Stripe's limit for custom_text.
    private const int MaxSmallPrint = 1_200;

    private string Language => visitor.Visit.Language;

    private bool IsRequired => LegalSettings.Record.Read(records).RequiresConsent;

    // Read once for a request, so that the record names the terms that were checked.
    private LegalPages Legal => field ??= LegalPages.Resolve(records, Language);

    /// <summary>The box sends its wording, so the record never has a text that the reader has not seen.</summary>
    public AccountNotice? FindRefusal(string? accepted)
    {
        if (!IsRequired)
            return null;
        if (!Legal.HasReadableTerms(records))
            return AccountNotice.TermsMissing;
        return accepted == pages.GetText(Language, "legalConsent") ? null : AccountNotice.ConsentNeeded;
    }

    /// <summary>Records the consent of an order that has passed <see cref="FindRefusal"/>.</summary>
    public async Task<CheckoutOrder> RecordAsync(CheckoutOrder order, string? accepted)
    {
        order = order with { SmallPrint = WriteSmallPrint(Legal) };
        if (!IsRequired || accepted is null || Legal.Terms is not { } terms)
            return order;

        var url = terms.GetAbsoluteUrl(site.Value);
        var consent = new TermsConsent(time.Now(), accepted, order.Plan?.Id, url, terms.Updated);
        if (visitor.Member is { } member)
            await members.ChangeAsync(member.Id, known => known.Accept(consent));
        return order with { Consent = consent };
    }

    private string? WriteSmallPrint(LegalPages legal)
    {
        var links = legal
            .ListLinks()
            .Select(link => $"[{pages.GetText(Language, link.TextKey)}]({link.GetAbsoluteUrl(site.Value)})");
        var text = string.Join(" | ", links);
        return text.Length is > 0 and <= MaxSmallPrint ? text : null;
    }
}
