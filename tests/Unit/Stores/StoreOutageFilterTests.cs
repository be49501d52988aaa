using System.Net;
using Broadsheet.Hosting.Logging;
using Broadsheet.Stores;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using MongoDB.Driver;
using Xunit;
using Yarp.ReverseProxy.Forwarder;

namespace Broadsheet.Tests.Unit.Stores;

/// <summary>Responses that were begun when the database went down.</summary>
public sealed class StoreOutageFilterTests : IAsyncLifetime
{
    private readonly MongoClient client = new("mongodb://127.0.0.1:1/?serverSelectionTimeoutMS=500");
    private readonly HttpClient http = new() { Timeout = TimeSpan.FromSeconds(30) };
    private MongoMonitor monitor = null!;
    private WebApplication app = null!;

    public async ValueTask InitializeAsync()
    {
        monitor = new MongoMonitor(
            client.GetDatabase("none"),
            new OutageLog(TimeProvider.System),
            TimeProvider.System,
            NullLogger<MongoMonitor>.Instance
        );
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddSingleton<IStartupFilter>(new StoreOutageFilter(monitor));
        builder.Services.AddHttpForwarder();
        app = builder.Build();
        app.MapGet("/export", async context =>
        {
            await context.Response.WriteAsync("first line\n");
            await context.Response.Body.FlushAsync();
            await Task.Delay(TimeSpan.FromMinutes(1), context.RequestAborted);
        });
        app.MapPost("/inner", context => Task.Delay(TimeSpan.FromMinutes(1), context.RequestAborted));
        app.MapGet("/optional", async context =>
        {
            await context.Response.StartAsync();
            await context.Response.Body.FlushAsync();
            await Task.Delay(TimeSpan.FromMinutes(1), monitor.OutageToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
            await Task.Yield();
            await context.Response.WriteAsync("Without the database", context.RequestAborted);
        });
        app.MapGet("/bad", () => Results.BadRequest());
        app.MapPost("/proxied", async (HttpContext context, IHttpForwarder forwarder) =>
        {
            using var invoker = new HttpMessageInvoker(new SocketsHttpHandler { UseProxy = false });
            context.Request.Path = "/inner";
            await forwarder.SendAsync(context, app.Urls.Single(), invoker, new(), HttpTransformer.Default);
        });
        await app.StartAsync();
        http.BaseAddress = new Uri(app.Urls.Single());
    }

    public async ValueTask DisposeAsync()
    {
        await monitor.StopAsync(CancellationToken.None);
        await app.DisposeAsync();
        monitor.Dispose();
        http.Dispose();
        client.Dispose();
    }

    [Fact]
    public async Task An_answer_that_an_outage_cuts_off_does_not_look_complete()
    {
        using var answer = await http.GetAsync("/export", HttpCompletionOption.ResponseHeadersRead);
        await monitor.StartAsync(CancellationToken.None);
        using var body = new StreamReader(await answer.Content.ReadAsStreamAsync());

        Assert.Equal("first line", await body.ReadLineAsync());
        await Assert.ThrowsAnyAsync<IOException>(() => body.ReadToEndAsync());
    }

    [Fact]
    public async Task A_read_that_does_without_the_database_outlasts_the_beginning_of_an_outage()
    {
        using var answer = await http.GetAsync("/optional", HttpCompletionOption.ResponseHeadersRead);
        await monitor.StartAsync(CancellationToken.None);

        Assert.Equal("Without the database", await answer.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task A_proxied_request_that_an_outage_ends_gets_503_and_a_bad_request_still_400()
    {
        var sending = http.PostAsync("/proxied", new StringContent("An article"));
        await monitor.StartAsync(CancellationToken.None);

        using var proxied = await sending;
        using var bad = await http.GetAsync("/bad");

        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, HttpStatusCode.BadRequest),
            (proxied.StatusCode, bad.StatusCode)
        );
    }
}
