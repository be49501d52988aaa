using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Newsroom.Access;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Names the section in which the new stories of a person with a section limit begin.</summary>
internal static class FirstSection
{
    /// <summary>The names, the outermost first; null for a person without a limit.</summary>
    public static JsonArray? FindNames(Actor person, SiteOptions site)
    {
        if (person.Sections?.Split(' ')[0] is not { } path)
            return null;
        var names = site.GetTaxonomy().Resolve(TermKind.Section, [.. path.Split('/').Select(slug => Name(slug, site))]);
        return new([.. names.Select(name => (JsonNode)name)]);
    }

    // A limit has only the section's path.
    private static string Name(string slug, SiteOptions site) =>
        site.Sections.Select(section => section.Name).FirstOrDefault(name => Slug.Create(name) == slug)
        ?? CultureInfo.InvariantCulture.TextInfo.ToTitleCase(slug.Replace('-', ' '));
}
