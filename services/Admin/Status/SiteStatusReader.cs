using System.Net;
using System.Reflection;
using Broadsheet.Admin.Processes;
using Broadsheet.Clients;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Site;
using Broadsheet.Stores;
using Microsoft.Extensions.Options;
using MongoDB.Driver;

namespace Broadsheet.Admin.Status;

/// <summary>Collects the state of all services. Services that do not answer in time are left out.</summary>
internal sealed class SiteStatusReader(
    IConfiguration configuration,
    IOptions<SiteOptions> site,
    ModuleCatalog modules,
    ModuleClient client,
    StorageClient storage,
    BusConnectionMonitor bus,
    IServiceProvider provider,
    ProcessRegistry processes,
    ProcessStateReader own,
    TimeProvider time
)
{
    private const int ShortestPassword = 12;
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(3);
    private static readonly string[] DefaultPasswords = ["guest", "broadsheet", "password", "rabbitmq", "admin"];

    public async Task<SiteStatus> ReadAsync(CancellationToken cancellation)
    {
        var broker = configuration.GetConnectionString("RabbitMQ");
        var database = configuration.GetMongoConnection();
        var reading = modules
            .ListServicesExcept(ServiceOptions.IngestionName)
            .Select(service => ReadServiceAsync(service, cancellation))
            .ToList();
        var shares = modules
            .ListHosted(ServiceOptions.IngestionName)
            .Select(module => TryAsync(limit => module.ReadStatusAsync(provider, limit), cancellation))
            .ToList();
        var storageTask = TryAsync(storage.ReadStatusAsync, cancellation);
        var processesTask = processes.ListAsync(own);
        var services = await Task.WhenAll(reading);
        var late = (await storageTask).Value;
        var status = new SiteStatus
        {
            Version = GetVersion(),
            Time = time.GetUtcNow(),
            Address = site.Value.Address,
            Role = site.Value.GetAddresses().Report.Role,
            Bus = broker is { Length: > 0 } ? "rabbitmq" : "memory",
            BusConnected = bus.IsConnected,
            Database = database is null ? "sqlite" : "mongodb",
            HasWeakBrokerPassword = broker is { Length: > 0 } && HasWeakPassword(broker),
            HasOpenDatabase = database is not null && IsOpen(MongoUrl.Create(database)),
            HasTranscoder = configuration.HasTranscoder(),
            Services = [.. services.OfType<ServiceStatus>()],
            Processes = await processesTask,
            Unannounced = late?.Unannounced,
            OldestUnannounced = late?.OldestUnannounced,
        };
        return (await Task.WhenAll(shares)).Aggregate(status, (all, add) => add?.Invoke(all) ?? all);
    }

    /// <summary>Version of the running program, without the commit.</summary>
    public static string GetVersion() =>
        typeof(SiteStatusReader)
            .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion.Split('+')[0];

    internal static bool HasWeakPassword(string connection) =>
        Uri.TryCreate(connection, UriKind.Absolute, out var address)
        && (
            address.UserInfo.Split(':', 2) is not [_, var password]
            || password.Length < ShortestPassword
            || DefaultPasswords.Contains(password)
        );

    private static bool IsOpen(MongoUrl address) =>
        address.Username is null
        && address.Servers.Any(server =>
            server.Host != "localhost" && !(IPAddress.TryParse(server.Host, out var host) && IPAddress.IsLoopback(host))
        );

    // Null if the service is part of this process. Its state is then in the answer of this process.
    private async Task<ServiceStatus?> ReadServiceAsync(ModuleManifest service, CancellationToken cancellation)
    {
        var name = service.Name;
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            limit.CancelAfter(AnswerLimit);

            var sent = time.GetUtcNow();
            using var response = await client.ReadReadinessAsync(service, limit.Token);
            if (response.StatusCode == HttpStatusCode.NotFound)
                return null;
            if (response.StatusCode == HttpStatusCode.Forbidden)
                return CreateStatus(name, "refused");
            var health = await response.Content.ReadFromJsonAsync<Readiness>(JsonDefaults.Options, limit.Token);
            // The header has no fractions, so half a second is the best guess.
            var difference = response.Headers.Date is { } date ? (date - sent).TotalSeconds + 0.5 : 0;
            return new ServiceStatus(
                name,
                health!.Status,
                health.Missing ?? new Dictionary<string, string>(),
                health.Warnings ?? new Dictionary<string, string>(),
                health.Version,
                Math.Round(difference)
            )
            {
                Backends = (health.Backends ?? [])
                    .Where(part => part.Key != "database" || service.BackupPath is not null)
                    .ToDictionary(),
            };
        }
        catch (Exception) when (!cancellation.IsCancellationRequested)
        {
            return CreateStatus(name, "unreachable");
        }
    }

    private static ServiceStatus CreateStatus(string name, string status) =>
        new(name, status, new Dictionary<string, string>(), new Dictionary<string, string>(), null, 0);

    private static async Task<T?> TryAsync<T>(Func<CancellationToken, Task<T>> read, CancellationToken cancellation)
    {
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            limit.CancelAfter(AnswerLimit);
            return await read(limit.Token).WaitAsync(limit.Token);
        }
        catch (Exception) when (!cancellation.IsCancellationRequested)
        {
            return default;
        }
    }

    private sealed record Readiness(
        string Status,
        IReadOnlyDictionary<string, string>? Missing,
        IReadOnlyDictionary<string, string>? Warnings,
        string? Version,
        Dictionary<string, string>? Backends
    );
}
