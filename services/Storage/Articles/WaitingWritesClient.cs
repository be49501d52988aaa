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
            .ConfigurePrimaryHttpMessageHandler(() =>
                new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false }
            );
    }

    /// <exception cref="OutageException">
    /// There was no answer, or any other than the list. A wrong URL must not pass for "nothing waits".
    /// </exception>
    public async Task<WaitingWrites> ListAsync(WaitingWritesQuery query, CancellationToken cancellation)
    {
        try
        {
            using var response = await clients
                .CreateClient(nameof(WaitingWritesClient))
                .PostAsJsonAsync(WaitingWritesQuery.Path, query, JsonDefaults.Options, cancellation);
            if (response.StatusCode != HttpStatusCode.OK)
                throw new HttpRequestException($"Services__Ingestion responds with {(int)response.StatusCode}.");
            var waiting = await response.Content.ReadFromJsonAsync<WaitingWrites>(JsonDefaults.Options, cancellation);
            return waiting is { Copies: not null, Orders: not null, InReview: not null }
                ? waiting
                : throw new JsonException("Services__Ingestion responds with something other than the waiting writes.");
        }
        catch (Exception exception)
            when (exception
                    is HttpRequestException
                        or JsonException
                        or InvalidOperationException
                        or OperationCanceledException
                && !cancellation.IsCancellationRequested
            )
        {
            throw new OutageException(Unavailable, exception);
        }
    }
}
