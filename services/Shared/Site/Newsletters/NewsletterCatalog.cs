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
}
