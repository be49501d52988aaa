using Broadsheet.Clients.Rendering;
using Broadsheet.Hosting;
using Broadsheet.Site.Urls;

namespace Broadsheet.Newsroom.Guard;

/// <summary>
/// Keeps readers' links to a section or static page that an earlier release served at <c>/newsroom</c>.
/// </summary>
internal sealed class FormerSection(RenderingServiceClient rendering)
{
    /// <summary>The new URL of the readers' page that a request means; null if the site has none there.</summary>
    public async Task<string?> FindAsync(HttpRequest request)
    {
        if (!HttpMethods.IsGet(request.Method) || !request.Path.StartsWithSegments("/newsroom", out var rest))
            return null;
        var url =
            new PathString("/" + ReservedPaths.GetSectionSegment(ReservedPaths.Newsroom)) + rest + request.QueryString;
        try
        {
            return await rendering.HasPageAsync(url, request.HttpContext.RequestAborted) ? url : null;
        }
        // People must be able to sign in while Rendering is down.
        catch (OutageException)
        {
            return null;
        }
    }
}
