namespace Broadsheet.Site;

/// <summary>Asks Rendering which of some URLs lead anywhere else than to a path, or are gone.</summary>
/// <param name="Urls">The URLs, which <see cref="FormerUrl.Clean"/> has kept.</param>
/// <param name="Path">The path of the page that claims them.</param>
public sealed record UrlClaim(IReadOnlyList<string> Urls, string Path)
{
    /// <summary>Rendering's endpoint. The gateway does not forward it.</summary>
    public const string CheckPath = "/api/inner/taken-urls";
}
