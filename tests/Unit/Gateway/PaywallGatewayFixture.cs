using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>
/// A gateway before restricted pages, whose text is the name of their variant, and a scripted Audience.
/// </summary>
public sealed class PaywallGatewayFixture : GatewayFixture
{
    private readonly Calendar calendar = new();

    /// <summary>What each session or gift token opens.</summary>
    public ConcurrentDictionary<string, ReaderAccess> Credentials { get; } = new();

    public bool IsAudienceDown { get; set; }

    /// <summary>The level that pages admit from now on.</summary>
    public string Level { get; set; } = AccessLevels.Paid;

    public void Advance(TimeSpan duration) => calendar.Offset += duration;

    protected override void Configure(WebApplicationBuilder builder)
    {
        builder.Configuration["Services:audience"] = builder.Configuration["Services:rendering"];
        builder.Configuration["Site:Accounts"] = "true";
        builder.Configuration["Gateway:ColdPagesPerSecond"] = "1";
        builder.Configuration["Gateway:Life"] = "01:00:00";
        builder.Services.AddSingleton<TimeProvider>(calendar);
    }

    protected override void MapServices(IEndpointRouteBuilder routes)
    {
        routes.MapPost(AccessQuery.Path, (AccessQuery query) =>
            IsAudienceDown
                ? Results.StatusCode(503)
                : Results.Ok(Credentials.GetValueOrDefault(query.Session ?? query.Gift!, ReaderAccess.None))
        );
        routes.Map("/_account/{**page}", () => Results.StatusCode(IsAudienceDown ? 503 : 200));
        routes.MapGet("/paid/{id}", (string id, HttpContext context) =>
        {
            var (variant, headers) = (
                (string?)context.Request.Headers[PageHeaderNames.Variant] ?? "Teaser",
                context.Response.Headers
            );
            headers.CacheControl = variant == "Outage" ? "no-store" : "public, max-age=0, must-revalidate";
            headers.ETag = $"\"{variant}\"";
            headers[PageHeaderNames.CacheTag] = ArticleTag.FromId(id);
            headers[PageHeaderNames.ArticleVersion] = ArticleTag.FromId(id) + "=1";
            (headers[PageHeaderNames.RestrictedTo], headers[PageHeaderNames.Variant]) = (Level, variant);
            return Results.Text(variant, "text/html");
        });
        base.MapServices(routes);
    }

    private sealed class Calendar : TimeProvider
    {
        public TimeSpan Offset { get; set; }

        public override DateTimeOffset GetUtcNow() => new DateTimeOffset(2026, 5, 3, 0, 0, 0, TimeSpan.Zero) + Offset;
    }
}
