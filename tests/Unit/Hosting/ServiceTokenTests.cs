using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>Services answer only the site's own processes.</summary>
public sealed class ServiceTokenTests
{
    private const string Token = "a-token-of-the-tests-0123456789";

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("another-token-of-the-tests-0123")]
    [InlineData(Token + "0")]
    [InlineData(Token + ", " + Token)]
    public async Task A_request_without_the_right_token_gets_403_with_an_explanation(string? given)
    {
        await using var app = await StartAppAsync(Token);
        using var answer = await SendRequestAsync(app, "/api/inner/mirrors", given);
        Assert.Equal(HttpStatusCode.Forbidden, answer.StatusCode);
        var detail = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!["detail"]!.GetValue<string>();
        Assert.Contains("Services__Token", detail);
        Assert.DoesNotContain(Token, detail);
    }

    [Fact]
    public async Task A_request_with_the_token_is_answered()
    {
        await using var app = await StartAppAsync(Token);
        using var answer = await SendRequestAsync(app, "/api/inner/mirrors", Token);
        Assert.Equal("inside", await answer.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task A_service_without_a_configured_token_refuses_every_request()
    {
        await using var app = await StartAppAsync(null);
        Assert.Equal(HttpStatusCode.Forbidden, (await SendRequestAsync(app, "/articles/export", null)).StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, (await SendRequestAsync(app, "/articles/export", "")).StatusCode);
    }

    [Theory]
    [InlineData("/health/live", HttpStatusCode.OK)]
    [InlineData("/health/ready", HttpStatusCode.OK)]
    [InlineData("/health/ready/x", HttpStatusCode.Forbidden)]
    [InlineData("/health", HttpStatusCode.Forbidden)]
    public async Task Only_health_checks_need_no_token(string path, HttpStatusCode status)
    {
        await using var app = await StartAppAsync(Token);
        using var answer = await SendRequestAsync(app, path, null);
        Assert.Equal(status, answer.StatusCode);
    }

    [Fact]
    public async Task A_health_check_with_another_token_is_refused_so_that_the_difference_is_found()
    {
        await using var app = await StartAppAsync(Token);
        using var same = await SendRequestAsync(app, "/health/ready", Token);
        Assert.Equal(HttpStatusCode.OK, same.StatusCode);
        using var other = await SendRequestAsync(app, "/health/ready", "another-token-of-the-tests-0123");
        Assert.Equal(HttpStatusCode.Forbidden, other.StatusCode);
        Assert.Equal(
            ServiceToken.ProblemType,
            JsonNode.Parse(await other.Content.ReadAsStringAsync())!["type"]!.GetValue<string>()
        );
    }

    [Fact]
    public void A_separate_service_process_does_not_start_without_a_token()
    {
        var refusal = Assert.Throws<StartException>(() => CreateBuilder(null).RequireServiceToken());
        Assert.Contains("Services__Token", refusal.Message);
        Assert.NotNull(CreateBuilder(Token).RequireServiceToken());
    }

    [Fact]
    public void A_client_registered_twice_sends_the_token_once()
    {
        var builder = CreateBuilder(Token);
        builder.AddServiceClient("storage");
        builder.AddServiceClient("storage");
        using var app = (IDisposable)builder.Build();
        using var client = ((WebApplication)app)
            .Services.GetRequiredService<IHttpClientFactory>()
            .CreateClient("storage");
        Assert.Equal([Token], client.DefaultRequestHeaders.GetValues(ServiceToken.HeaderName));
    }

    [Fact]
    public void The_all_in_one_process_generates_a_new_token_at_each_start()
    {
        var (first, second) = (CreateBuilder(null), CreateBuilder(null));
        first.GenerateServiceToken();
        second.GenerateServiceToken();
        Assert.True(ServiceToken.FromConfiguration(first.Configuration)!.Length >= ServiceOptions.ShortestToken);
        Assert.NotEqual(
            ServiceToken.FromConfiguration(first.Configuration),
            ServiceToken.FromConfiguration(second.Configuration)
        );
    }

    private static WebApplicationBuilder CreateBuilder(string? token)
    {
        var builder = ProcessDefaults.CreateBuilder([]);
        builder.WebHost.UseTestServer();
        builder.Configuration["Services:Token"] = token;
        builder.Configuration["Data"] = Path.Combine(AppContext.BaseDirectory, "no-such-data-folder");
        return builder;
    }

    private static async Task<WebApplication> StartAppAsync(string? token)
    {
        var app = CreateBuilder(token).AddDefaults("test").AddSite().Build().UseDefaults().UseServiceToken();
        app.MapGet("/{**path}", () => "inside");
        await app.StartAsync();
        return app;
    }

    private static async Task<HttpResponseMessage> SendRequestAsync(WebApplication app, string path, string? token)
    {
        using var client = app.GetTestClient();
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        if (token is not null)
            request.Headers.TryAddWithoutValidation(ServiceToken.HeaderName, token);
        return await client.SendAsync(request);
    }
}
