using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>A service responds, but with the problem details of an outage behind it.</summary>
public sealed class OutagePageTests(OutagePageTests.Edge edge) : IClassFixture<OutagePageTests.Edge>
{
    [Theory]
    [InlineData("POST", "/_account/me/comment", "with all that you have typed")]
    [InlineData("POST", "/_account/me/comment?language=de", "mit allen Eingaben")]
    [InlineData("GET", "/_account/unsubscribe?token=a", "This page cannot be shown just now")]
    [InlineData("GET", "/news", "This page cannot be shown just now")]
    [InlineData("GET", "/newsroom", "The newsroom is not responding")]
    [InlineData("POST", "/newsroom/sponsors", "with all that you have typed")]
    public async Task A_person_gets_a_page(string method, string url, string text)
    {
        using var request = new HttpRequestMessage(new(method), url) { Headers = { { "Accept", "text/html" } } };

        using var response = await edge.Client.SendAsync(request);

        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, "text/html"),
            (response.StatusCode, response.Content.Headers.ContentType?.MediaType)
        );
        Assert.NotNull(response.Headers.RetryAfter);
        Assert.Contains(text, await response.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("/api/articles")]
    [InlineData("/_account/stripe")]
    [InlineData("/newsroom/drafts")]
    public async Task A_program_gets_the_explanation(string path)
    {
        using var response = await edge.Client.PostAsync(path, null);

        await GatewayFixture.AssertProblemAsync(response, 503);
        Assert.Contains("database", await response.Content.ReadAsStringAsync());
    }

    public sealed class Edge : GatewayFixture
    {
        protected override void Configure(WebApplicationBuilder builder)
        {
            builder.Configuration["Services:Audience"] = builder.Configuration["Services:rendering"];
            builder.Configuration["Services:Newsroom"] = builder.Configuration["Services:rendering"];
            builder.Configuration["Site:Editions:0:Language"] = "de";
        }

        protected override void MapServices(IEndpointRouteBuilder routes)
        {
            routes.MapGet("/", () => "Home");
            routes.Map("/{**path}", () => Results.Problem("The database does not answer.", statusCode: 503));
        }
    }
}
