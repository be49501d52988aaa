using Broadsheet.Clients.Ingestion;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Articles;

/// <summary>Tells a section that the site has from a typo.</summary>
internal sealed class KnownSections(IngestionClient api, IOptions<SiteOptions> site)
{
    private const int MaxSections = 200;

    /// <summary>Whether the site has no section with these names.</summary>
    public async Task<bool> IsNewAsync(IEnumerable<string> names)
    {
        var path = SectionLimit.ToPath(
            site.Value.GetTaxonomy().Resolve(TermKind.Section, [.. names.Select(name => name.Trim())])
        );
        // Articles without a section go to the default one, so it always exists.
        var isDefault = Translations
            .ListLanguages(site.Value)
            .Any(language => Slug.Create(DefaultSection.GetName(site.Value, language)) == path);
        return path != ""
            && !isDefault
            && (await api.Terms(TermKind.Section).FindAsync(TermReport.ToId(path))).Problem?.Status
                == StatusCodes.Status404NotFound;
    }

    /// <summary>
    /// The names of each section, the outermost first. Only the API knows those that nothing but articles name. An
    /// outage is not caught, because even a configured section's name may be the beginning of another.
    /// </summary>
    public async Task<List<string[]>> ListAsync()
    {
        var used = await api.Terms(TermKind.Section).ListAsync(MaxSections);
        var configured = site.Value.GetTaxonomy().ListSections().Select(section => section.Value.Names.ToArray());
        return
        [
            .. configured,
            [DefaultSection.GetName(site.Value, site.Value.Language)],
            .. used.Value?.Items.Select(term => term.Parents.Append(term.Name).ToArray()) ?? [],
        ];
    }
}
