using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>The lifetime that a CDN gets for a page that lacks a part, or was made for another address.</summary>
public sealed class PageValidityTests(PageValidityTests.Edge edge) : IClassFixture<PageValidityTests.Edge>
{
    [Theory]
    [InlineData("/whole", "hit", "public, max-age=0, s-maxage=60,", "max-age=60,")]
    [InlineData("/incomplete", "hit", "public, max-age=0, s-maxage=5, stale-while-revalidate=5,", "max-age=5,")]
    [InlineData("/former", "pass", "private, no-store", null)]
    public async Task A_CDN_keeps_a_page_no_longer_than_the_gateway(
        string path,
        string state,
        string control,
        string? cdnControl
    )
    {
        (await edge.Client.GetAsync(path)).Dispose();

        // A new connection begins on the fast path.
        using var client = edge.CreateClient();
        using var response = await client.GetAsync(path);

        var headers = response.Headers.NonValidated.ToDictionary(header => header.Key, header => $"{header.Value}");
        Assert.Equal((HttpStatusCode.OK, state), (response.StatusCode, headers["X-Cache"]));
        Assert.StartsWith(control, headers["Cache-Control"]);
        Assert.Equal(cdnControl, headers.GetValueOrDefault("CDN-Cache-Control")?.Split(' ')[0]);
        Assert.Equal(cdnControl, headers.GetValueOrDefault("Surrogate-Control")?.Split(' ')[0]);
    }

    public sealed class Edge : GatewayFixture
    {
        protected override void Configure(WebApplicationBuilder builder)
        {
            builder.Configuration["Site:Address"] = "http://127.0.0.1:80/";
            builder.Configuration["Cdn:Life"] = "00:01:00";
        }

        protected override void MapServices(IEndpointRouteBuilder routes) =>
            routes.MapGet("/{name?}", (string? name, HttpContext context) =>
            {
                var headers = context.Response.Headers;
                headers["Page-Address"] = name == "former" ? "http://former.example" : "http://127.0.0.1";
                if (name == "incomplete")
                    headers["Page-Incomplete"] = "true";
                return WritePageAsync(context, 200, "public, max-age=0, must-revalidate", "home", "Words");
            });
    }
}
