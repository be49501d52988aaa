using Broadsheet.Site.Languages;

namespace Broadsheet.Site.Legal;

/// <summary>A legal page that readers can open.</summary>
/// <param name="TextKey">The key of its name in <see cref="ReaderText"/>.</param>
/// <param name="Url">A path on the site, or an absolute URL.</param>
/// <param name="Updated">Time of its last change; null unless it is a static page.</param>
public sealed record LegalLink(string TextKey, string Url, DateTimeOffset? Updated = null)
{
    public string GetAbsoluteUrl(SiteOptions site) => Url.StartsWith('/') ? site.AddressOf(Url) : Url;
}
