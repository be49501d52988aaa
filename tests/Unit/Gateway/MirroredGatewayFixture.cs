using System.Net;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>
/// A gateway with an https main address and mirrors of both schemes. Its pages are long and short, text and binary. It
/// trusts 127.0.0.1 as a proxy and no other address of this machine.
/// </summary>
public sealed class MirroredGatewayFixture : GatewayFixture
{
    /// <summary>An article that Rendering fails to render for a mirror.</summary>
    public const string MainOnlyArticle = "/news/ferry-abcdefgh23456222";

    /// <summary>Paths of cacheable pages, with their types and lengths.</summary>
    public static readonly (string Path, string Type, int Length)[] CacheablePages =
    [
        ("/", "text/html; charset=utf-8", 24_000),
        ("/world", "text/html; charset=utf-8", 9_000),
        ("/world?page=2", "text/html; charset=utf-8", 7_000),
        ("/news/2026/05/03/bridge-abcdefgh23456777", "text/html; charset=utf-8", 5_000),
        ("/fa", "text/html; charset=utf-8", 3_000),
        ("/%D8%A7%D9%84%D9%81", "text/html; charset=utf-8", 800),
        ("/search?q=bridge", "text/html; charset=utf-8", 2_000),
        ("/very-long", "text/html; charset=utf-8", 150_000),
        ("/robots.txt", "text/plain; charset=utf-8", 134),
        ("/sitemap.xml", "application/xml", 255),
        ("/sitemaps/news.xml", "application/xml", 161),
        ("/sitemaps/1.xml", "application/xml", 4_000),
        ("/feed.xml", "application/rss+xml; charset=utf-8", 12_000),
        ("/feed.atom", "application/atom+xml; charset=utf-8", 256),
        ("/feed.json", "application/feed+json", 257),
        ("/tv/roku.json", "application/json", 115),
        ("/tv/roku-search.json", "application/json", 108),
        ("/tv/mrss.xml", "application/xml", 1),
        ("/style.css?v=1a", "text/css", 6_000),
        ("/icon.png", "image/png", 900),
        ("/font.woff2", "font/woff2", 20_000),
        ("/empty.txt", "text/plain", 0),
        ("/short.txt", "text/plain", 100),
    ];

    protected override bool IsRecording => false;

    /// <summary>Tells the gateway that the mirrors are enabled.</summary>
    public void EnableMirrors() =>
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
        builder.Configuration["Site:Address"] = "https://news.example";
        builder.Configuration["Site:Mirrors:0"] = "http://plain.example";
        builder.Configuration["Site:Mirrors:1"] = "https://secure.example:8443";
        builder.Services.PostConfigure<ForwardedHeadersOptions>(forwarded =>
        {
            forwarded.KnownIPNetworks.Clear();
            forwarded.KnownIPNetworks.Add(System.Net.IPNetwork.Parse("127.0.0.1/32"));
        });
    }

    protected override void MapServices(IEndpointRouteBuilder routes)
    {
        foreach (var group in CacheablePages.GroupBy(content => WebUtility.UrlDecode(content.Path.Split('?')[0])))
            routes.MapGet(group.Key, (HttpContext context) =>
            {
                var content = group.FirstOrDefault(
                    one => one.Path.EndsWith(context.Request.QueryString.Value ?? "", StringComparison.Ordinal),
                    group.First()
                );
                context.Response.ContentType = content.Type;
                context.Response.Headers.CacheControl = "public, max-age=0, must-revalidate";
                context.Response.Headers["Cache-Tag"] = "home";
                context.Response.Headers.ETag = $"\"{(uint)content.GetHashCode():x}\"";
                if (content.Length % 2 == 0)
                    context.Response.Headers.LastModified = "Fri, 02 Jan 2026 03:04:05 GMT";
                return context
                    .Response.Body.WriteAsync(
                        CreateBody(context.Request.QueryString.Value + content.Path, content.Length)
                    )
                    .AsTask();
            });
        routes.MapGet(MainOnlyArticle, (string? mirror) =>
            mirror is null ? Results.Text("main") : Results.StatusCode(500)
        );
        base.MapServices(routes);
    }

    // Varied words, so that compression has a realistic effect.
    private static byte[] CreateBody(string seed, int length)
    {
        var (text, number) = (new StringBuilder(), 0);
        while (text.Length < length)
            text.Append(seed).Append(' ').Append(number++).Append('\n');
        return Encoding.ASCII.GetBytes(text.ToString(0, length));
    }
}
