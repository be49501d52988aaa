namespace Broadsheet.Site.Urls;

/// <summary>Rendering's report on a URL, apart from the redirect table and the former URLs of articles.</summary>
/// <param name="IsLive">Whether a page answers there, so that no rule applies.</param>
/// <param name="Location">The path to which the site itself redirects it, as after the rename of a section.</param>
public sealed record UrlState(bool IsLive, string? Location)
{
    /// <summary>Rendering's endpoint that takes paths, and returns those that certainly have no page.</summary>
    public const string VacantPath = "/api/inner/vacant-urls";
}
