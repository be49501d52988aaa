using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>A gateway with 1 MiB for pictures. Tests set the response of the fake Storage for each picture.</summary>
public sealed class PictureGatewayFixture : GatewayFixture
{
    /// <summary>Storage's response by the id of the picture.</summary>
    public ConcurrentDictionary<string, Func<HttpContext, Task<IResult>>> Pictures { get; } = new();

    /// <summary>A rendition with the headers that Storage gives it.</summary>
    public static IResult CreateRendition(HttpContext context, byte[] content, bool isProvisional = false)
    {
        var (id, headers) = (context.GetRouteValue("id"), context.Response.Headers);
        headers.CacheControl = isProvisional ? "public, max-age=60" : "public, max-age=31536000, immutable";
        headers["Cache-Tag"] = $"media:{id},site";
        return isProvisional
            ? Results.Bytes(content, "image/webp")
            : Results.Bytes(content, "image/avif", enableRangeProcessing: true, entityTag: new($"\"{id}\""));
    }

    protected override void Configure(WebApplicationBuilder builder)
    {
        builder.Configuration["Gateway:PictureCacheMegabytes"] = "1";
        builder.Configuration["Gateway:PicturesPerSecond"] = "1";
        builder.Configuration["Cdn:CacheControl"] = "public, max-age=5";
    }

    protected override void MapServices(IEndpointRouteBuilder routes)
    {
        routes.MapGet("/media/{id}/640.avif", (HttpContext context, string id) => Pictures[id](context));
        base.MapServices(routes);
    }
}
