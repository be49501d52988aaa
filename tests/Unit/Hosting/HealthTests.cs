using System.Net;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Tests.Unit.Rules;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>Health endpoints, the orderly stop, and the probe of a process.</summary>
public sealed class HealthTests : IAsyncDisposable
{
    private static readonly TimeSpan Drain = TimeSpan.FromSeconds(10);
    private readonly FakeTimeProvider time = new();
    private WebApplication? app;
    private string? missing;

    [Fact]
    public async Task A_stopping_process_serves_until_its_drain_time_is_over_and_closes_connections()
    {
        using var client = await StartAsync();
        using (var before = await client.GetAsync("/hello"))
            Assert.NotEqual(true, before.Headers.ConnectionClose);

        var stopped = app!.StopAsync();
        var health = await ReadAsync(client, "ready", HttpStatusCode.ServiceUnavailable);
        Assert.Equal("It is stopping.", health["missing"]!["process"]!.GetValue<string>());
        await ReadAsync(client, "live", HttpStatusCode.OK);
        using (var during = await client.GetAsync("/hello"))
            Assert.Equal((HttpStatusCode.OK, (bool?)true), (during.StatusCode, during.Headers.ConnectionClose));
        Assert.False(stopped.IsCompleted);

        time.Advance(Drain);
        await stopped.WaitAsync(TimeSpan.FromSeconds(30));
        await Assert.ThrowsAsync<HttpRequestException>(() => client.GetAsync("/hello"));
    }

    [Fact]
    public async Task A_process_without_its_broker_is_ready_and_reports_the_broker()
    {
        using var client = await StartAsync(broker: "amqp://guest:guest@127.0.0.1:1");
        var health = await ReadAsync(client, "ready", HttpStatusCode.OK);
        Assert.Equal("degraded", health["status"]!.GetValue<string>());
        Assert.Equal("disconnected", health["bus"]!.GetValue<string>());
        Assert.Equal(ProductVersion.Current, health["version"]!.GetValue<string>());
    }

    [Fact]
    public async Task A_process_without_its_store_is_alive_and_started_but_not_ready()
    {
        using var client = await StartAsync();
        missing = "The database does not answer.";
        var health = await ReadAsync(client, "ready", HttpStatusCode.ServiceUnavailable);
        Assert.Equal(missing, health["missing"]!["store"]!.GetValue<string>());
        await ReadAsync(client, "live", HttpStatusCode.OK);
        await ReadAsync(client, "startup", HttpStatusCode.OK);
    }

    [Fact]
    public async Task The_health_option_ends_with_an_exit_code_for_the_health()
    {
        using var client = await StartAsync();
        string[] urls = ["--urls", client.BaseAddress!.ToString()];
        Assert.Null(HealthProbe.RunIfRequested(urls));
        Assert.Equal(0, HealthProbe.RunIfRequested(["--health", .. urls]));
        missing = "The database does not answer.";
        time.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(1, HealthProbe.RunIfRequested(["--health", .. urls]));
        Assert.Equal(0, HealthProbe.RunIfRequested(["--health=live", .. urls]));
        Assert.Equal(2, HealthProbe.RunIfRequested(["--health=well", .. urls]));
        Assert.Equal(1, HealthProbe.RunIfRequested(["--health", "--urls", "http://127.0.0.1:1"]));
    }

    [Fact]
    public void The_version_is_the_one_in_Directory_Build_props()
    {
        var properties = XDocument.Load(Path.Combine(ProjectReferenceTests.RepositoryRoot, "Directory.Build.props"));
        Assert.Equal(properties.Descendants("VersionPrefix").Single().Value, ProductVersion.Current);
    }

    private async Task<HttpClient> StartAsync(string broker = "")
    {
        var builder = ProcessDefaults.CreateBuilder([]).AddDefaults("test");
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Configuration["Shutdown:Drain"] = Drain.ToString();
        builder.Configuration["ConnectionStrings:RabbitMQ"] = broker;
        builder.Services.AddSingleton<TimeProvider>(time);
        builder.AddReadiness("store", (_, _) => Task.FromResult(missing));
        builder.AddBus();
        app = builder.Build();
        app.UseDefaults();
        app.MapGet("/hello", () => Results.Text("hello"));
        await app.StartAsync();
        return new HttpClient { BaseAddress = new Uri(app.Urls.Single()) };
    }

    private static async Task<JsonNode> ReadAsync(HttpClient client, string kind, HttpStatusCode expected)
    {
        using var response = await client.GetAsync("/health/" + kind);
        var body = await response.Content.ReadAsStringAsync();
        Assert.True(expected == response.StatusCode, $"{response.StatusCode}: {body}");
        return JsonNode.Parse(body)!;
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (app is null)
            return;
        using var now = new CancellationTokenSource(TimeSpan.Zero);
        await app.StopAsync(now.Token);
        await app.DisposeAsync();
    }
}
