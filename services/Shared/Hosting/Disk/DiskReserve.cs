using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Hosting.Disk;

/// <summary>Lets endpoints declare their <see cref="WritePriority"/>, and enforces it.</summary>
public static class DiskReserve
{
    // Other paths are for the site's own services, which finish work that one of these has admitted.
    private static readonly string[] Entrances = ["/api", "/newsroom", "/ops", "/_account", "/websub"];

    /// <summary>
    /// Keeps an endpoint open on a full disk. Use it for a takedown, an opt-out, a sign-in or a deletion, and for a
    /// request that stores nothing or whose content decides later.
    /// </summary>
    public static T AllowDiskReserve<T>(this T endpoint)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(WritePriority.Essential);

    /// <summary>Makes an endpoint one of the first to close while the disk fills.</summary>
    public static T RequireSpareDisk<T>(this T endpoint)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(WritePriority.Bulk);

    /// <summary>The priority of a request; null if it is never checked. DELETE needs no declaration.</summary>
    public static WritePriority? FindPriority(RouteEndpoint endpoint, string method)
    {
        if (!HttpMethods.IsPost(method) && !HttpMethods.IsPut(method) && !HttpMethods.IsPatch(method))
            return null;
        var path = new PathString("/" + endpoint.RoutePattern.RawText?.TrimStart('/'));
        var isEntrance = Entrances.Any(root => path.StartsWithSegments(root)) && !path.StartsWithSegments("/api/inner");
        return endpoint.Metadata.OfType<WritePriority?>().LastOrDefault(isEntrance ? WritePriority.Normal : null);
    }

    /// <summary>
    /// Ends a request for which there is no room with a <see cref="DiskFullException"/>. Add it after the modules'
    /// middleware, which may explain that in a page.
    /// </summary>
    public static void UseDiskReserve(this IApplicationBuilder app)
    {
        var disk = app.ApplicationServices.GetRequiredService<DiskSpaceMonitor>();
        app.Use(
            (context, next) =>
            {
                var priority = context.GetEndpoint() is RouteEndpoint route
                    ? FindPriority(route, context.Request.Method)
                    : null;
                if (priority is not null)
                    disk.RequireRoom(priority.Value);
                return next(context);
            }
        );
    }
}
