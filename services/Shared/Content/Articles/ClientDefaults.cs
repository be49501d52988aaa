using Broadsheet.Formats.Articles;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Text;

namespace Broadsheet.Content.Articles;

/// <summary>
/// Defaults of articles from clients. Links in the site's own texts may be relative; those of other sources would
/// lead to pages that the site does not have.
/// </summary>
public static class ClientDefaults
{
    public static SourceDefaults Create(SiteOptions site, string? source) =>
        new()
        {
            Key = "api",
            Name = site.Name,
            NameSection = language => DefaultSection.GetName(site, language),
            Address =
                string.IsNullOrWhiteSpace(source) || site.IsOwnName(source) ? WebAddress.Resolve(site.Address) : null,
        };
}
