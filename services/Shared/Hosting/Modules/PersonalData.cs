using System.Net.Http.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Configuration;

namespace Broadsheet.Hosting.Modules;

/// <summary>Exports and erases a person's data in every service whose modules say that they keep some.</summary>
public sealed class PersonalData(
    IEnumerable<PersonalDataPart> parts,
    ModuleCatalog modules,
    IHttpClientFactory clients,
    IConfiguration configuration
)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>The person's records by the names of their parts.</summary>
    /// <exception cref="OutageException">A service does not respond.</exception>
    public async Task<Result<Dictionary<string, List<object>>>> ExportAsync(
        DataSubject subject,
        CancellationToken cancellation
    )
    {
        var all = new Dictionary<string, List<object>>();
        foreach (var service in ListServices(subject))
        {
            var found = IsHosted(service)
                ? await ExportOwnAsync(service, subject, cancellation)
                : await SendAsync<Dictionary<string, List<object>>>(service, "export", subject, cancellation);

            foreach (var (name, records) in found)
                all[name] = records;
        }
        return all;
    }

    /// <summary>Erases in every service that responds. False if one does not.</summary>
    public async Task<bool> TryEraseAsync(PersonErasure erasure, CancellationToken cancellation)
    {
        var isComplete = true;
        foreach (var service in ListServices(erasure.Subject))
        {
            try
            {
                if (IsHosted(service))
                    await EraseOwnAsync(service, erasure, cancellation);
                else
                    isComplete &= await SendAsync<bool>(service, "erasure", erasure, cancellation);
            }
            catch (OutageException)
            {
                isComplete = false;
            }
        }
        return isComplete;
    }

    /// <summary>Lets the records in this process follow a person to another address or account.</summary>
    public async Task TransferAsync(DataSubject from, DataSubject to, DateTimeOffset time)
    {
        foreach (var part in parts.Where(part => part.TransferAsync is not null))
            await part.TransferAsync!(from, to, time);
    }

    /// <summary>Maps the internal endpoints through which other processes reach a service's parts.</summary>
    internal static void Map(IEndpointRouteBuilder routes, string service)
    {
        var group = routes.MapGroup(GetPath(service)).ExcludeFromDescription();
        group.MapPost("/export", (DataSubject subject, PersonalData data, CancellationToken cancellation) =>
            data.ExportOwnAsync(service, subject, cancellation)
        );
        group.MapPost("/erasure", async (PersonErasure erasure, PersonalData data, CancellationToken cancellation) =>
        {
            await data.EraseOwnAsync(service, erasure, cancellation);
            return true;
        });
    }

    private static string GetPath(string service) => $"/modules/{service}/people";

    private bool IsHosted(string service) => modules.ListHosted(service).Any();

    private IEnumerable<string> ListServices(DataSubject subject) =>
        modules.ListKeepers(subject.Kind).OrderByDescending(IsHosted);

    private async Task<Dictionary<string, List<object>>> ExportOwnAsync(
        string service,
        DataSubject subject,
        CancellationToken cancellation
    )
    {
        var found = new Dictionary<string, List<object>>();
        foreach (var part in parts.Where(part => part.Service == service))
        {
            var records = await part.ExportAsync(subject, cancellation);
            if (records.Count > 0)
                found[$"{service}-{part.Name}"] = records;
        }
        return found;
    }

    private async Task EraseOwnAsync(string service, PersonErasure erasure, CancellationToken cancellation)
    {
        foreach (var part in parts.Where(part => part.Service == service))
            await part.EraseAsync(erasure, cancellation);
    }

    // A service of a release without these endpoints counts as one that does not respond.
    private async Task<T> SendAsync<T>(string service, string action, object body, CancellationToken cancellation)
    {
        var client = clients.CreateClient(nameof(PersonalData));
        client.ConfigureForService(configuration, service);
        client.Timeout = Timeout;
        try
        {
            using var response = await client.PostAsJsonAsync(
                $"{GetPath(service)}/{action}",
                body,
                JsonDefaults.Options,
                cancellation
            );
            var content = response.EnsureSuccessStatusCode().Content;
            return (await content.ReadFromJsonAsync<T>(JsonDefaults.Options, cancellation))!;
        }
        catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            throw new OutageException(
                new($"The service {service} is not responding, and has a part of the data. Try again later."),
                exception
            );
        }
    }
}
