using Broadsheet.Site.Terms;

namespace Broadsheet.Site.Urls;

/// <summary>Asks Rendering which of some URLs lead anywhere else than to a path, or are gone.</summary>
/// <param name="Urls">The URLs, which <see cref="FormerUrl.Clean"/> has kept.</param>
/// <param name="Path">The path of the page that claims them.</param>
public sealed record UrlClaim(IReadOnlyList<string> Urls, string Path)
{
    /// <summary>Rendering's endpoint. The gateway does not forward it.</summary>
    public const string CheckPath = "/api/inner/taken-urls";

    /// <summary>
    /// The <see cref="SectionLimit"/> of a caller who claims them for an article. Then only the articles of other
    /// sections count, because pages and the redirect table win over an article's claim.
    /// </summary>
    public string? Sections { get; init; }
}
