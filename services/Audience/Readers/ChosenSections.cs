using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Audience.Readers;

/// <summary>The sections that a reader or a device follows.</summary>
internal static class ChosenSections
{
    public static List<string> Read(IFormCollection form) =>
        [.. form["section"].Select(name => Slug.Create(name ?? "")).Where(slug => slug.Length > 0).Distinct()];

    /// <summary>Whether a story's section is among them or below one. Both follow renames and merges.</summary>
    public static bool Include(IReadOnlyList<string> chosen, string section, SiteOptions site)
    {
        var taxonomy = site.GetTaxonomy();
        return chosen.Count > 0
            && SectionLimit.Includes(
                string.Join(' ', chosen.Select(taxonomy.ResolveSectionPath)),
                taxonomy.ResolveSectionPath(section)
            );
    }
}
