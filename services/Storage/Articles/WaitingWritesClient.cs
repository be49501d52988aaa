using System.Net;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Storage.Articles;

/// <summary>Asks Ingestion for the writes that are on their way to Storage.</summary>
internal sealed class WaitingWritesClient(IHttpClientFactory clients)
{
    // A takedown waits this long for an Ingestion that hangs.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private static readonly Problem Unavailable = new("Ingestion is not responding.");

    public static void AddTo(IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<WaitingWritesClient>()
            .AddHttpClient(nameof(WaitingWritesClient), client =>
            {
                client.ConfigureForService(builder.Configuration, ServiceOptions.IngestionName);
                client.Timeout = Timeout;
            })
            .ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler { UseProxy = false });
    }

    /// <exception cref="OutageException">Ingestion did not answer.</exception>
    public async Task<WaitingWrites> ListAsync(WaitingWritesQuery query, CancellationToken cancellation)
    {
        try
        {
            using var response = await clients
                .CreateClient(nameof(WaitingWritesClient))
                .PostAsJsonAsync(WaitingWritesQuery.Path, query, JsonDefaults.Options, cancellation);
            // During an upgrade, Ingestion may not have this endpoint yet.
            if (response.StatusCode == HttpStatusCode.NotFound)
                return WaitingWrites.None;
            response.EnsureSuccessStatusCode();
            return (await response.Content.ReadFromJsonAsync<WaitingWrites>(JsonDefaults.Options, cancellation))!;
        }
        catch (Exception exception)
            when (exception is HttpRequestException or JsonException or OperationCanceledException
                && !cancellation.IsCancellationRequested
            )
        {
            throw new OutageException(Unavailable, exception);
        }
    }
}
