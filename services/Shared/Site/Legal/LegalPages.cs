using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Settings;

namespace Broadsheet.Site.Legal;

/// <summary>The legal pages that an edition's readers get now. One that is not set or not published is null.</summary>
public sealed record LegalPages(LegalLink? Imprint, LegalLink? Privacy, LegalLink? Terms, string? PostalAddress)
{
    /// <summary>The pages of the edition with a language. Each falls back to that of the main edition.</summary>
    public static LegalPages Resolve(SiteRecords records, string language)
    {
        var settings = LegalSettings.Record.Read(records);
        var own = settings.GetEdition(language);
        return new(
            Choose("legalImprint", own.Imprint, settings.Main.Imprint),
            Choose("legalPrivacy", own.Privacy, settings.Main.Privacy),
            Choose("legalTerms", own.Terms, settings.Main.Terms),
            string.IsNullOrWhiteSpace(own.PostalAddress) ? settings.Main.PostalAddress : own.PostalAddress
        );

        LegalLink? Choose(string textKey, string? target, string? fallback) =>
            FindLink(records, textKey, target) ?? FindLink(records, textKey, fallback);
    }

    /// <summary>Whether a page that was chosen for any edition is unpublished or deleted.</summary>
    public static bool IsAnyMissing(SiteRecords records)
    {
        var settings = LegalSettings.Record.Read(records);
        return settings
            .Editions.Values.Append(settings.Main)
            .SelectMany(details => new[] { details.Imprint, details.Privacy, details.Terms })
            .Any(target => target is not null && FindLink(records, "", target) is null);
    }

    public IEnumerable<LegalLink> ListLinks() => new[] { Imprint, Privacy, Terms }.OfType<LegalLink>();

    /// <summary>Whether readers can open the terms. A typed URL counts unless it is that of a draft.</summary>
    public bool HasReadableTerms(SiteRecords records) =>
        Terms is not null
        && records.Find<StaticPage>(SiteRecordKinds.Page, Terms.Url.Trim('/')) is not { IsDraft: true };

    private static LegalLink? FindLink(SiteRecords records, string textKey, string? target)
    {
        if (target is null)
            return null;
        if (!LegalDetails.IsPageId(target))
            return new(textKey, target);
        var key = target.Replace('.', '/');
        var page = records.Find<StaticPage>(SiteRecordKinds.Page, key);
        return page is { IsDraft: false } ? new(textKey, StaticPage.GetUrl(key), page.Updated) : null;
    }
}
