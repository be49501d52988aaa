using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>
/// A gateway with a newsroom, a mirror and a CDN. The fake Newsroom is careless: every response has the headers of a
/// cacheable page.
/// </summary>
public sealed class NewsroomGatewayFixture : GatewayFixture
{
    /// <summary>The hash of the inline style and script of the fake's pages.</summary>
    public const string Hash = "sha256-AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=";

    /// <summary>The embedded frame of the fake's pages.</summary>
    public const string Frame = "https://video.example/embed/1";

    /// <summary>Tells the gateway that the mirror is enabled.</summary>
    public void EnableMirror() =>
        Services
            .GetRequiredService<SiteRecordUpdater>()
            .ShowMirrorsAsync(
                new MirrorsChanged
                {
                    Mirrors = [],
                    Secret = "secret",
                    Revision = 1,
                    ChangedAt = DateTimeOffset.UnixEpoch,
                }
            )
            .GetAwaiter()
            .GetResult();

    protected override void Configure(WebApplicationBuilder builder)
    {
        builder.Configuration["Services:Newsroom"] = builder.Configuration["Services:rendering"];
        builder.Configuration["Site:Mirrors:0"] = "http://mirror.example";
        builder.Configuration["Cdn:CacheControl"] = "public, max-age=60";
        builder.Configuration["Gateway:ShowTags"] = "true";
    }

    protected override void MapServices(IEndpointRouteBuilder routes)
    {
        routes.Map("/newsroom/down", (HttpContext context) => context.Abort());
        routes.Map("/newsroom/{**rest}", (HttpContext context) =>
        {
            context.Response.Headers[PageHeaderNames.InlineStyles] = Hash;
            context.Response.Headers[PageHeaderNames.InlineScripts] = Hash;
            context.Response.Headers[PageHeaderNames.InlineFrames] = Frame;
            return WritePageAsync(context, 200, "public, max-age=600", "article:a", Guid.NewGuid().ToString());
        });
        base.MapServices(routes);
    }
}
