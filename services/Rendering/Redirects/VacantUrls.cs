using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing.Template;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Redirects;

/// <summary>
/// Tells with one query which of many paths certainly have no page. That settles nearly all rows of a list of
/// redirects, and the caller asks for each of the others.
/// </summary>
internal sealed class VacantUrls(IEndpointRouteBuilder routes)
{
    private readonly Lazy<List<TemplateMatcher>> otherRoutes = new(() => ListOtherRoutes(routes));

    public static void Map(IEndpointRouteBuilder routes) =>
        routes.MapPost(UrlState.VacantPath, new VacantUrls(routes).ListAsync).ExcludeFromDescription();

    private async Task<List<string>> ListAsync(
        string[] paths,
        [FromServices] SitePages pages,
        [FromServices] IReadModel model,
        [FromServices] ReadModelUpdater updater,
        IOptions<SiteOptions> site,
        CancellationToken cancellation
    )
    {
        if (!updater.IsComplete)
            return [];
        var sections = new Dictionary<string, string>();
        foreach (var path in paths)
        {
            var decoded = PathString.FromUriComponent(path);
            var isSitePage =
                !otherRoutes.Value.Exists(route => route.TryMatch(decoded, []))
                && PageRoutes.IsSitePage(site.Value, decoded.Value!);
            if (isSitePage && pages.FindOnlySection(decoded.Value!) is { } section)
                sections[path] = section;
        }
        var existing = (await model.ListSectionsAsync(cancellation)).Select(section => section.Address).ToHashSet();
        return [.. sections.Where(entry => !existing.Contains(entry.Value)).Select(entry => entry.Key)];
    }

    // A matcher ignores constraints, so it may only send too many paths to be asked for.
    private static List<TemplateMatcher> ListOtherRoutes(IEndpointRouteBuilder routes) =>
        [
            .. routes
                .DataSources.SelectMany(source => source.Endpoints)
                .OfType<RouteEndpoint>()
                .Where(endpoint => endpoint.RoutePattern.RawText != PageRoutes.AnyPath)
                .Select(endpoint => new TemplateMatcher(new RouteTemplate(endpoint.RoutePattern), [])),
        ];
}
