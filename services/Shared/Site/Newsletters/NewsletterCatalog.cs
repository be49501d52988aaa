using Broadsheet.Site.Settings;

namespace Broadsheet.Site.Newsletters;

/// <summary>Finds the newsletters of a site.</summary>
public static class NewsletterCatalog
{
    public static NewsletterOptions? FindNewsletter(this SiteOptions site, string? id) =>
        site.Newsletters.Find(newsletter => newsletter.Id == id);

    /// <summary>The newsletters of the edition that takes a language.</summary>
    public static List<NewsletterOptions> ListNewsletters(this SiteOptions site, string language) =>
        site.Newsletters.FindAll(newsletter =>
            site.GetEditionLanguage(newsletter.Language) == site.GetEditionLanguage(language)
        );

    /// <summary>The language of the edition that takes a language; the first edition's for null.</summary>
    public static string GetEditionLanguage(this SiteOptions site, string? language) =>
        site.EditionFor(language ?? "")?.Language ?? site.Language;

    /// <summary>The sender and logo of an edition's mail, or of one of its newsletters.</summary>
    public static MailIdentity GetMailIdentity(this SiteOptions site, string language, string? newsletter = null)
    {
        var own = site.FindNewsletter(newsletter)?.Mail;
        var edition = site.EditionFor(language);
        return new()
        {
            Name = own?.Name ?? edition?.Mail?.Name ?? edition?.Name ?? site.Name,
            From = own?.From ?? edition?.Mail?.From,
            ReplyTo = own?.ReplyTo ?? edition?.Mail?.ReplyTo,
            Logo = own?.Logo ?? edition?.Mail?.Logo,
        };
    }
}
