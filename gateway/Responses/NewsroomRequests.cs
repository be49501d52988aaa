using Broadsheet.Site.Urls;

namespace Broadsheet.Gateway.Responses;

/// <summary>Recognises the requests of Newsroom's pages.</summary>
internal static class NewsroomRequests
{
    /// <summary>The path below which the pages are.</summary>
    public const string Prefix = "/" + ReservedPaths.Newsroom;

    /// <summary>Whether the path belongs to Newsroom's pages, scripts and assets, not to its public API.</summary>
    public static bool Contains(PathString path) =>
        path.StartsWithSegments(Prefix) && !ReservedPaths.IsArticleBelowNewsroom(path.Value!);

    /// <summary>Whether a person opens a page of Newsroom, and so needs an error as HTML.</summary>
    public static bool IsNavigation(HttpRequest request) =>
        Contains(request.Path)
        && request.Headers.Accept.ToString().Contains("text/html", StringComparison.OrdinalIgnoreCase);
}
