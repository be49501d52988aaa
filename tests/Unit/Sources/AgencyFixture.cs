using System.Collections.Concurrent;
using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Search.Queries;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>An agency's server on two loopback ports, and the services that poll it by a fake clock.</summary>
internal sealed class AgencyFixture : IHttpClientFactory, IAsyncDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly SocketsHttpHandler handler = new() { AllowAutoRedirect = false, UseProxy = false };
    private WebApplication server = null!;
    private string id = "";

    public AgencyFixture() => Services = new PollingServices(folder, this, Time, CreateQueue());

    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2026, 5, 4, 12, 0, 0, TimeSpan.Zero));

    public PollingServices Services { get; private set; }

    public string Origin => server.Urls.First();

    /// <summary>The same server as another origin, such as a CDN.</summary>
    public string OtherOrigin => server.Urls.Last();

    /// <summary>All requests, each with the credentials that it had.</summary>
    public ConcurrentQueue<(string Method, string Url, string Credentials)> Requests { get; } = [];

    public async Task StartAsync(RequestDelegate respond)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(IPAddress.Loopback, 0);
            kestrel.Listen(IPAddress.Loopback, 0);
        });
        server = builder.Build();
        server.Run(context =>
        {
            var request = context.Request;
            // Storage's client is sent here too.
            if (request.Headers.ContainsKey("x-storage"))
                return Results.StatusCode(503).ExecuteAsync(context);
            Requests.Enqueue(
                (
                    request.Method,
                    $"http://{request.Host}{request.Path}{request.QueryString}",
                    $"{request.Headers["x-api-key"]}{request.Headers.Authorization}"
                )
            );
            return respond(context);
        });
        await server.StartAsync();
    }

    public HttpClient CreateClient(string name) =>
        name == nameof(Fetcher)
            ? new(handler, disposeHandler: false)
            : new(handler, disposeHandler: false)
            {
                BaseAddress = new Uri(Origin),
                DefaultRequestHeaders = { { "x-storage", "yes" } },
            };

    /// <summary>Adds the source by its URL alone, as a user would.</summary>
    public async Task<SourceReport> AddAsync(string path, string? token = null)
    {
        var settings = new SourceSettings
        {
            Policy = SourcePolicy.ReviewDoubtful,
            Address = Origin + path,
            Credentials = token is null ? null : new() { Token = token },
        };
        var added = await Services.Admin.AddAsync(settings, CancellationToken.None);
        Assert.Null(added.Problem);
        id = added.Value!.Id;
        return added.Value;
    }

    public async Task<PollResult> PollAsync(CancellationToken cancellation = default) =>
        (await Services.Admin.PollAsync(id, cancellation)).Value!;

    public async Task<SourceReport> ReportAsync() =>
        (await Services.Admin.FindAsync(id, CancellationToken.None)).Value!;

    /// <summary>Time until the next poll.</summary>
    public async Task<TimeSpan?> GetWaitAsync() => (await ReportAsync()).NextPoll - Time.GetUtcNow();

    /// <summary>The articles that are durably accepted.</summary>
    public async Task<IReadOnlyList<Article>> ListAcceptedAsync() =>
        [
            .. (await Services.Acceptances.ListWaitingAsync(Guid.Empty, 1_000, CancellationToken.None)).Select(
                acceptance => acceptance.Article!
            ),
        ];

    /// <summary>Forgets all that is not stored.</summary>
    public void Restart()
    {
        Services.Dispose();
        Services = new PollingServices(folder, this, Time, CreateQueue());
    }

    public async ValueTask DisposeAsync()
    {
        handler.Dispose();
        await server.DisposeAsync();
        Services.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    // Reading takes no time by this clock, so no test depends on the machine's speed.
    private ReadingQueue CreateQueue() => new(Time, 1, () => TimeSpan.Zero);
}
