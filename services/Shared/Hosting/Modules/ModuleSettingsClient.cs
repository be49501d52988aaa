using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Configuration;

namespace Broadsheet.Hosting.Modules;

/// <summary>Reads and writes the records of <see cref="ModuleSettings{T}"/>, which Publication stores.</summary>
public sealed class ModuleSettingsClient(IHttpClientFactory clients, IConfiguration configuration)
{
    /// <summary>The internal path below which the records are, by their names.</summary>
    public const string Path = "/modules/settings/";

    public Task<Result<SiteRecord>> ReadAsync(string name, CancellationToken cancellation) =>
        SendAsync(client => client.GetAsync(Path + name, cancellation), cancellation);

    /// <summary>Replaces a version of the values. Status 412: the record has another.</summary>
    public Task<Result<SiteRecord>> SaveAsync(
        string name,
        int version,
        JsonObject values,
        CancellationToken cancellation
    ) =>
        SendAsync(
            client => client.PutAsJsonAsync($"{Path}{name}?version={version}", values, cancellation),
            cancellation
        );

    private async Task<Result<SiteRecord>> SendAsync(
        Func<HttpClient, Task<HttpResponseMessage>> send,
        CancellationToken cancellation
    )
    {
        var client = clients.CreateClient(nameof(ModuleSettingsClient));
        client.ConfigureForService(configuration, ServiceOptions.IngestionName);
        try
        {
            using var response = await send(client);
            if (response.StatusCode is HttpStatusCode.PreconditionFailed or HttpStatusCode.RequestEntityTooLarge)
            {
                var rejection = await response.Content.ReadFromJsonAsync<ProblemDetails>(cancellation);
                return new Problem(rejection!.Detail!, (int)response.StatusCode);
            }
            return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<SiteRecord>(cancellation))!;
        }
        catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            throw new OutageException(
                new("The store of the settings is not responding. Repeat the request in a few seconds."),
                exception
            );
        }
    }
}
