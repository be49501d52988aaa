using System.Net;
using System.Reflection;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Ingestion.Admin.Backup;
using Broadsheet.Ingestion.Admin.FailedMessages;
using Broadsheet.Ingestion.Admin.Mirrors;
using Broadsheet.Ingestion.Admin.Processes;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Pictures;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Site;
using Broadsheet.Stores;
using Microsoft.Extensions.Options;
using MongoDB.Driver;

namespace Broadsheet.Ingestion.Admin.Status;

/// <summary>Collects the state of all services. Services that do not answer in time are left out.</summary>
internal sealed class SiteStatusReader(
    IConfiguration configuration,
    IOptions<SiteOptions> site,
    IHttpClientFactory clients,
    BusConnectionMonitor bus,
    IAcceptanceStore acceptances,
    IFailedMessageStore failedMessages,
    SourceService sources,
    MirrorService mirrors,
    BackupLog backups,
    ProcessRegistry processes,
    ProcessStateReader own,
    TimeProvider time
)
{
    private const int MaxWaiting = 1_000;
    private const int ShortestPassword = 12;
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(3);
    private static readonly string[] DefaultPasswords = ["guest", "broadsheet", "password", "rabbitmq", "admin"];

    public async Task<SiteStatus> ReadAsync(CancellationToken cancellation)
    {
        var broker = configuration.GetConnectionString("RabbitMQ");
        var database = configuration.GetMongoConnection();
        var reading = configuration
            .GetServiceNames()
            .Except(["ingestion"])
            .Select(name => ReadServiceAsync(name, cancellation))
            .ToList();
        var (acceptancesTask, failedTask, sourcesTask, mirrorsTask, storageTask) = (
            TryAsync(stopping => acceptances.ListWaitingAsync(Guid.Empty, MaxWaiting, stopping), cancellation),
            TryAsync(failedMessages.ListAsync, cancellation),
            TryAsync(sources.ListAsync, cancellation),
            TryAsync(mirrors.ListAsync, cancellation),
            TryAsync(ReadStorageAsync, cancellation)
        );
        var processesTask = processes.ListAsync(own);
        var backupTask = TryAsync(backups.ReadStatusAsync, cancellation);
        var services = await Task.WhenAll(reading);
        var (waiting, failed, feeds, alternates, storage) = (
            await acceptancesTask,
            await failedTask,
            await sourcesTask,
            await mirrorsTask,
            await storageTask
        );
        return new SiteStatus
        {
            Version = GetVersion(),
            Time = time.GetUtcNow(),
            Address = site.Value.Address,
            Bus = broker is { Length: > 0 } ? "rabbitmq" : "memory",
            BusConnected = bus.IsConnected,
            Database = database is null ? "sqlite" : "mongodb",
            HasWeakBrokerPassword = broker is { Length: > 0 } && HasWeakPassword(broker),
            HasOpenDatabase = database is not null && IsOpen(MongoUrl.Create(database)),
            Services = [.. services.OfType<ServiceStatus>()],
            Processes = await processesTask,
            Waiting = waiting?.Count,
            OldestWaiting = waiting is [var oldest, ..] ? oldest.ReceivedAt : null,
            Unannounced = storage?["unannounced"]?.GetValue<int>(),
            OldestUnannounced = storage?["oldestUnannounced"]?.GetValue<DateTimeOffset>(),
            FailedMessages = failed?.Count,
            Backup = await backupTask,
            Sources = feeds?.Count,
            FailingSources =
            [
                .. (feeds ?? [])
                    .Where(source => source is { LastError: not null, PausedBy: null })
                    .Select(source => source.Name),
            ],
            PausedSources =
            [
                .. (feeds ?? []).Where(source => source.PausedBy == "failures").Select(source => source.Name),
            ],
            SourcesWithoutHub =
            [
                .. (feeds ?? [])
                    .Where(source => source is { Hub: { Active: false, Error: not null }, PausedBy: null })
                    .Select(source => source.Name),
            ],
            UnreachableMirrors =
            [
                .. (alternates ?? [])
                    .Where(mirror => mirror is { On: true, Reachable: false })
                    .Select(mirror => mirror.Address),
            ],
        };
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

    private async Task<JsonNode?> ReadStorageAsync(CancellationToken cancellation) =>
        await clients.CreateClient(MediaClient.Client).GetFromJsonAsync<JsonNode>("/status", cancellation);

    // Null if the service is part of this process. Its state is then in the answer of this process.
    private async Task<ServiceStatus?> ReadServiceAsync(string name, CancellationToken cancellation)
    {
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            limit.CancelAfter(AnswerLimit);
            using var client = clients.CreateClient();
            client.SendServiceToken(configuration);
            var sent = time.GetUtcNow();
            using var response = await client.GetAsync(
                new Uri(configuration.GetServiceAddress(name), "/health/ready"),
                limit.Token
            );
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
            );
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
        string? Version
    );
}
