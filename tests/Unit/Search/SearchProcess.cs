using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Search;
using Broadsheet.Search.Indexing;
using Broadsheet.Site;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>The whole service with an in-memory bus of its own.</summary>
internal sealed class SearchProcess : IAsyncDisposable
{
    private readonly WebApplication app;
    private bool isStopped;

    private SearchProcess(FakeExport storage, TimeProvider time, string[] settings)
    {
        var builder = ProcessDefaults.CreateBuilder(settings).AddDefaults("search").AddSite();
        builder.WebHost.UseTestServer();
        builder.Logging.ClearProviders().AddProvider(Logs);
        builder.Services.AddSingleton(time);
        builder.AddModule(new SearchService());
        builder.Services.AddSingleton<BusConnectionMonitor>();
        builder.Services.AddMassTransitTestHarness(new SearchService().AddConsumers);
        builder.Services.AddHttpClient("storage").ConfigurePrimaryHttpMessageHandler(() => storage);
        app = builder.Build().UseDefaults();
        app.MapModules();
        Bus = Get<IBus>();
        Log = new BusLog(Bus);
    }

    public IBus Bus { get; }

    public BusLog Log { get; }

    public LogRecorder Logs { get; } = new();

    public HttpClient Client => app.GetTestClient();

    public static async Task<SearchProcess> StartAsync(FakeExport storage, TimeProvider time, params string[] settings)
    {
        var process = new SearchProcess(storage, time, settings);
        await process.app.StartAsync();
        return process;
    }

    public T Get<T>()
        where T : notnull => app.Services.GetRequiredService<T>();

    public Task PublishAsync(Article article) =>
        article.Status == ArticleStatus.Withdrawn
            ? Bus.Publish(new ArticleWithdrawn { Article = article, StoredAt = FakeExport.Noon })
            : Bus.Publish(new ArticlePublished { Article = article, StoredAt = FakeExport.Noon });

    /// <summary>Waits until the process has read the export and answers searches.</summary>
    public Task WaitUntilReadyAsync() =>
        TestWait.UntilAsync(() => Get<IndexExportSync>() is { NotReadyReason: null, Problem: null });

    /// <summary>The ids of all articles, or the status of a response that is no result.</summary>
    public async Task<string> ListAsync()
    {
        using var response = await Client.GetAsync("/api/search?q=");
        return response.StatusCode == HttpStatusCode.OK
            ? string.Join(
                ' ',
                JsonNode.Parse(await response.Content.ReadAsStringAsync())!["hits"]!.AsArray().Select(hit => hit!["id"])
            )
            : $"{(int)response.StatusCode}";
    }

    public async ValueTask DisposeAsync()
    {
        if (isStopped)
            return;
        isStopped = true;
        await app.StopAsync();
        await app.DisposeAsync();
    }
}
