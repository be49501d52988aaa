namespace Broadsheet.Site.Terms;

/// <summary>The section of an article that names none.</summary>
public static class DefaultSection
{
    /// <summary>Its name unless <see cref="SiteOptions.TranslateDefaultSection"/> is set.</summary>
    public const string English = "News";

    // These are in URLs, so they are not interface text, which a release or an administrator may reword.
    private static readonly Dictionary<string, string> Names = new(StringComparer.OrdinalIgnoreCase)
    {
        ["ar"] = "أخبار",
        ["de"] = "Nachrichten",
        ["es"] = "Noticias",
        ["fa"] = "خبر",
        ["fr"] = "Actualités",
        ["he"] = "חדשות",
        ["pt"] = "Notícias",
        ["ru"] = "Новости",
        ["tr"] = "Haberler",
        ["zh"] = "新闻",
    };

    /// <summary>Its name in the edition that takes the articles of a language; with null, in the first.</summary>
    public static string GetName(SiteOptions site, string? language)
    {
        if (!site.TranslateDefaultSection)
            return English;
        var edition = site.EditionFor(language ?? "")?.Language ?? site.Language;
        // The edition would otherwise show two sections of the same meaning.
        if (site.Sections.Exists(section => section.Name == English && section.Names.ContainsKey(edition)))
            return English;
        return Names.GetValueOrDefault(edition.Split('-')[0], English);
    }
}
